//go:build slow && unix

package chat

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun/examples/chat/demo"
	"github.com/cajun-go/cajun/internal/test/browser/chromium"
	"github.com/cajun-go/cajun/internal/test/browser/example"
)

func TestMain(m *testing.M) { example.Main(m) }

// startCluster starts the nodes of the example in child processes.
func startCluster(t *testing.T) example.Site {
	example.UseForNodes(t, "chat")
	s, err := demo.Parse(nil, io.Discard)
	check(t, err)
	c, err := demo.Start(context.WithoutCancel(t.Context()), s)
	check(t, err)
	t.Cleanup(c.Close)
	return example.Site{URL: c.URL, Kill: c.Kill}
}

// wire is a proxy between one user and the cluster. It records all bytes of the responses.
type wire struct {
	url string
	// afterPost runs once, when the cluster has stored a post. The browser does not get that answer.
	afterPost atomic.Pointer[func()]

	mu       sync.Mutex
	received strings.Builder
}

func newWire(t *testing.T, c example.Site) *wire {
	w := &wire{}
	server := httptest.NewServer(&httputil.ReverseProxy{
		ErrorLog: log.New(io.Discard, "", 0),
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host = "http", strings.TrimPrefix(c.URL, "http://")
			r.Out.Header.Del("Accept-Encoding") // the test reads the bytes
		},
		ModifyResponse: func(r *http.Response) error {
			if strings.HasSuffix(r.Request.URL.Path, "/Post") && r.StatusCode == http.StatusOK {
				if f := w.afterPost.Swap(nil); f != nil {
					(*f)()
					return io.ErrUnexpectedEOF
				}
			}
			r.Body = struct {
				io.Reader
				io.Closer
			}{io.TeeReader(r.Body, w), r.Body}
			return nil
		},
	})
	t.Cleanup(func() { _ = server.Config.Close() }) // server.Close would wait for the streams of the browser
	w.url = server.URL
	return w
}

func (w *wire) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.received.Write(b)
}

// take returns what has arrived since its last call.
func (w *wire) take() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	defer w.received.Reset()
	return w.received.String()
}

// person is a user with a tab.
type person struct {
	tab
	*wire
	name string
}

func arrive(t *testing.T, b *chromium.Browser, c example.Site, name string) person {
	p := person{tab{b.NewWindow(t)}, newWire(t, c), name}
	p.Screen(1000, 640, "light")
	p.Load(func() { p.Navigate(p.url) })
	return p
}

func (p person) signIn() person {
	p.T.Helper()
	p.write("#sign-in input", p.name)
	p.Load(p.enter)
	p.sees("#title", "Hello, "+p.name)
	return p
}

func (p person) create(channel, topic string) {
	p.T.Helper()
	p.click("#browse")
	p.write("#create [name=channel]", channel)
	p.write("#create [name=topic]", topic)
	p.enter()
	p.sees(".beginning h3", "Welcome to #"+channel)
}

func (p person) join(channel string) {
	p.T.Helper()
	p.click("#browse")
	p.click("#join-" + channel)
	p.sees("#title", "# "+channel)
}

func (p person) open(channel string) {
	p.T.Helper()
	p.click("#channel-" + channel)
	p.sees("#title", "# "+channel)
}

// submit posts a text without typing it.
func (p person) submit(text string) {
	p.T.Helper()
	p.eval(`document.getElementById("text").value = %q; document.getElementById("composer").requestSubmit()`, text)
}

// reads waits until the log ends with a text.
func (p person) reads(text string) {
	p.T.Helper()
	p.sees(".log li:last-child p", text)
}

// log returns the authors and the texts of the log.
func (p person) log() []string {
	p.T.Helper()
	return strings.Split(p.eval(`[...document.querySelectorAll(".log li")].map((li) =>
		li.querySelector("b").textContent + ": " + li.querySelector("p").textContent).join("\n")`), "\n")
}

// party is three users in the channels general and lunch. All have general open.
type party struct {
	t            *testing.T
	cluster      example.Site
	ann, bob, cy person
}

func (p party) all() []person { return []person{p.ann, p.bob, p.cy} }

func (p party) kill() {
	if _, err := p.cluster.Kill(p.t.Context()); err != nil {
		p.t.Error(err)
	}
}

// pageSize is the number of messages that the chat loads at once.
const pageSize = 50

// oldPosts is the number of messages in general before the users arrive. With theirs, the history has three pages.
const oldPosts = pageSize + 10

// writeOldPosts lets a user join general, post the numbers below oldPosts, and close the page.
func writeOldPosts(p person) {
	p.T.Helper()
	p.eval(`import("/page/actors.js").then(async ({ call, callOnce, me }) => {
		await call("chat.v1.User/Join", me, { channel: "general" });
		for (let i = 0; i < %d; i++) await callOnce("chat.v1.Channel/Post", "general", { text: String(i) });
	})`, oldPosts)
	p.Load(func() { p.Navigate("about:blank") })
}

// TestBrowser uses the page in Chromium. Each kill hits the node that serves the streams and the calls of all users.
func TestBrowser(t *testing.T) {
	b := chromium.Start(t)
	c := startCluster(t)
	writeOldPosts(arrive(t, b, c, "dee").signIn())
	p := party{t, c, arrive(t, b, c, "ann").signIn(), arrive(t, b, c, "bob").signIn(), arrive(t, b, c, "cy").signIn()}
	p.ann.create("lunch", "<i>Where</i> and when")
	p.bob.click("#first-channel")
	p.bob.sees("#title", "# general")
	p.bob.join("lunch")
	p.bob.sees("#about", "2 members · <i>Where</i> and when")
	p.bob.open("general")
	p.ann.join("general")
	p.cy.join("lunch")
	p.cy.join("general")
	for _, u := range p.all() {
		u.reads(fmt.Sprint(oldPosts - 1))
	}

	p.typeAndPost()
	p.talkThroughKills()
	p.scrollBack()
	p.countUnread()
	p.leave()
}

const markup = `<img src=x onerror="alert(1)"> &amp; <b>bold</b>`

func (p party) typeAndPost() {
	p.ann.write("#text", markup)
	p.bob.sees("#typing", "ann is typing…")
	p.ann.sees("#typing", "")
	p.ann.enter()
	for _, u := range p.all() {
		u.reads(markup)
		u.sees("#typing", "")
	}
}

// talkThroughKills lets all users post at once. In each round, the gateway dies when one of these posts is stored and
// not yet answered. The other posts are at any point of their way.
func (p party) talkThroughKills() {
	const rounds, each = 2, 8
	want := map[string][]string{"ann": {"ann: " + markup}}
	kill := p.kill
	for round := range rounds {
		victim := p.all()[round]
		for i := range each {
			if i == each/2 {
				victim.afterPost.Store(&kill)
			}
			for _, u := range p.all() {
				text := fmt.Sprintf("round %d, post %d", round, i)
				u.submit(text)
				want[u.name] = append(want[u.name], u.name+": "+text)
			}
		}
		for _, u := range p.all() {
			u.sees("#outbox", "")
		}
		if victim.afterPost.Load() != nil {
			p.t.Fatal("no node was killed")
		}
	}
	p.ann.submit("done")
	want["ann"] = append(want["ann"], "ann: done")
	for _, u := range p.all() {
		u.reads("done")
		log := u.log()
		for author, posts := range want {
			got := slices.DeleteFunc(slices.Clone(log), func(line string) bool { return !strings.HasPrefix(line, author+": ") })
			if !slices.Equal(got, posts) {
				p.t.Fatalf("%s sees these posts of %s:\n%q\nwant\n%q", u.name, author, got, posts)
			}
		}
		if first := p.ann.log(); !slices.Equal(log, first) {
			p.t.Fatalf("%s sees another order than ann:\n%q\n%q", u.name, log, first)
		}
	}
}

// scrollBack loads the page again, and scrolls to the beginning of the channel.
func (p party) scrollBack() {
	p.bob.Load(func() { p.bob.Eval("location.reload()") })
	p.bob.reads("done")
	if n := len(p.bob.log()); n != pageSize {
		p.t.Errorf("a new page has %d messages; want %d", n, pageSize)
	}
	p.bob.until(`$(".log").scrollTo(0, -1e6), !$(".beginning").hidden`)
	var want []string
	for i := range oldPosts {
		want = append(want, fmt.Sprint("dee: ", i))
	}
	want = append(want, p.ann.log()[pageSize:]...) // ann's log begins with one page of the old posts
	if got := p.bob.log(); !slices.Equal(got, want) {
		p.t.Errorf("the history is\n%q\nwant\n%q", got, want)
	}
}

// countUnread begins while bob is at the beginning of general, where he does not see new messages.
func (p party) countUnread() {
	p.bob.until(`!$(".newest").hidden && document.title === "bob · Cajun Chat"`)
	const place = `document.querySelector(".log li").getBoundingClientRect().top`
	before := p.bob.eval(place)
	p.ann.submit("anybody here?")
	p.bob.reads("anybody here?")
	p.bob.until("Math.abs(%s - %s) < 2", place, before) // the text does not move while bob reads it
	p.ann.open("lunch")
	for _, text := range []string{"pizza", "soup", "salad"} {
		p.ann.submit(text)
	}
	p.cy.sees("#channel-lunch .badge", "3")
	p.cy.sees("title", "(3) cy · Cajun Chat")
	p.bob.sees("#channel-lunch .badge", "3")
	p.bob.sees("#channel-general .badge", "1")
	p.bob.click(".newest")
	p.bob.sees("#channel-general .badge", "")
	p.bob.open("lunch")
	p.bob.reads("salad")
	p.bob.sees("title", "bob · Cajun Chat")
	p.ann.sees("title", "ann · Cajun Chat")
	p.cy.sees("#channel-lunch .badge", "3")
	p.ann.open("general")
	p.bob.open("general")
}

// leave checks the bytes that cy gets after leaving. The page stops its watches then, so cy has two more, which go on.
func (p party) leave() {
	const watch = `import("/page/actors.js").then(({ live }) => {
		for (const method of ["chat.v1.Channel/Messages", "chat.v1.Typing/Who"])
			live.watch(method, "general", {}, (reply) => reply ? window.replies++ : window.refusals++);
	})`
	p.cy.eval("window.replies = window.refusals = 0;" + watch)
	p.cy.until("replies >= 2")
	p.cy.click("#leave")
	p.cy.sees("#title", "# lunch")
	p.cy.until("refusals >= 2")
	p.cy.sees("#typing", "")
	p.cy.take()
	p.bob.take()

	p.ann.write("#text", "the first secret")
	p.bob.sees("#typing", "ann is typing…")
	p.ann.enter()
	p.bob.reads("the first secret")
	p.kill()
	p.ann.submit("the second secret")
	p.bob.reads("the second secret")
	p.cy.eval("window.refusals = 0;" + watch)
	p.cy.until("refusals >= 2")
	history := p.cy.eval(`import("/page/actors.js").then(({ call }) =>
		call("chat.v1.Channel/History", "general", { before: 1000 })).catch((error) => error.message)`)
	if !strings.Contains(history, "not a member") {
		p.t.Errorf("History returns %s to cy; want a refusal", history)
	}
	p.ann.open("lunch")
	p.ann.submit("for everybody")
	p.cy.reads("for everybody")

	cy := p.cy.take()
	bob := p.bob.take()
	if !strings.Contains(cy, "for everybody") {
		p.t.Errorf("the wire has missed what cy may read:\n%q", cy)
	}
	for _, text := range []string{"first secret", "second secret", "users"} {
		if !strings.Contains(bob, text) || strings.Contains(cy, text) {
			p.t.Errorf("%q must reach only bob; cy got\n%q\nbob got\n%q", text, cy, bob)
		}
	}
}
