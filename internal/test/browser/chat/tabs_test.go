//go:build slow && unix

package chat

import (
	"fmt"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

// TestTenTabs has ten users in one browser, which opens six connections to the address of the chat.
func TestTenTabs(t *testing.T) {
	c := startCluster(t)
	for name, open := range map[string]func(*chromium.Browser, *testing.T) *chromium.Tab{
		"windows": (*chromium.Browser).NewWindow, // all are visible
		"tabs":    (*chromium.Browser).NewTab,
	} {
		t.Run(name, func(t *testing.T) {
			b := chromium.Start(t)
			shared := newWire(t, c)
			var all []person
			for i := range 10 {
				p := person{tab{open(b, t)}, shared, fmt.Sprint(name, i)}
				p.Load(func() { p.Navigate(p.url) })
				p.Load(func() { p.eval(`sessionStorage.setItem("user", %q); location.reload()`, p.name) })
				p.eval(`import("/page/actors.js").then(({ call, me }) => call("chat.v1.User/Join", me, { channel: %q }, { attempts: 1 }))`, name)
				p.sees("#title", "# "+name)
				all = append(all, p)
			}
			talk(all)
			closeOthers(all)
		})
	}
}

// talk lets each user post, and checks that all get each post once.
func talk(all []person) {
	first := all[0] // it was used least recently, so it polls
	first.eval(`window.results = []; import("/page/actors.js").then(({ live }) => {
		live.watch("chat.v1.Directory/List", "all", {}, (reply) => results.push(reply));
		live.watch("chat.v1.Channel/Messages", document.getElementById("title").textContent.slice(2), {}, (reply) => results.push(reply));
	})`)
	first.until("results.length === 2")
	var want []string
	for _, p := range all {
		p.submit("from " + p.name)
		want = append(want, p.name+": from "+p.name)
		first.reads("from " + p.name)
	}
	for _, p := range all {
		p.reads("from " + all[len(all)-1].name)
		if got := p.log(); !slices.Equal(got, want) {
			p.T.Errorf("%s sees %q, want %q", p.name, got, want)
		}
		p.until(`$("#app").dataset.status === "online"`)
	}
	if got := first.eval("results.length"); got != fmt.Sprint(2+len(all)) {
		first.T.Errorf("polls have repeated results: %s", first.eval("JSON.stringify(results)"))
	}
}

// closeOthers checks that the first tab stops its polls when the others have left. Only a poll asks for results again.
func closeOthers(all []person) {
	first := all[0]
	first.eval(`const real = fetch;
		window.fetch = (url, init) => (url.endsWith("/Watch") && (window.asked = new TextDecoder().decode(init.body)), real(url, init));
		import("/page/actors.js").then(({ live }) => { window.live = live; })`)
	first.until(`asked.includes('"resend":true')`)
	for _, p := range all[1:] {
		p.Load(func() { p.Navigate("about:blank") })
	}
	first.until(`(live.watch("chat.v1.Directory/List", "all", {}, () => {})(), !asked.includes('"resend":true'))`)
}
