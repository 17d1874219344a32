//go:build slow && unix

package arena

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/input"

	"github.com/cajun-go/cajun/examples/arena/demo"
	"github.com/cajun-go/cajun/internal/test/browser/chromium"
	"github.com/cajun-go/cajun/internal/test/browser/example"
)

var shots = flag.String("shots", "", "write pictures of the page into this `folder`")

func TestMain(m *testing.M) { example.Main(m) }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// startSite starts the nodes of the example in child processes.
func startSite(t *testing.T, match string) example.Site {
	example.UseForNodes(t, "arena")
	s, err := demo.Parse([]string{"-match", match}, io.Discard)
	check(t, err)
	site, err := demo.Start(context.WithoutCancel(t.Context()), &s)
	check(t, err)
	t.Cleanup(site.Close)
	return example.Site{URL: site.URL, Kill: site.Kill}
}

// person is a user with a window.
type person struct {
	*chromium.Tab
	name string
}

// spy lets a test see the latest frame of the page's socket, and count its sockets.
const spy = `window.sockets = 0;
window.WebSocket = class extends WebSocket {
	constructor(...args) {
		super(...args);
		this.addEventListener("open", () => sockets++);
		this.addEventListener("message", ({ data }) => {
			const { reply } = JSON.parse(data);
			if (reply?.pawns) window.world = reply;
		});
	}
};
window.pawn = (name) => world.pawns.find((pawn) => pawn.name === name);`

// arrive opens the page and types a name.
func arrive(t *testing.T, b *chromium.Browser, site example.Site, name string) person {
	p := person{b.NewWindow(t), name}
	p.Prepare(spy)
	p.Screen(1100, 600, "dark")
	p.Load(func() { p.Navigate(site.URL) })
	p.until(`($("#name").focus(), true)`)
	p.Type(name)
	return p
}

// playTogether lets people press Play, and waits until they see each other in one match.
func playTogether(people ...person) {
	for _, p := range people {
		p.Eval(`document.getElementById("play").click()`)
	}
	for _, p := range people {
		for _, other := range people {
			p.until(`$("#panel").hidden && pawn(%q).present`, other.name)
		}
	}
}

func (p person) until(format string, args ...any) {
	p.T.Helper()
	p.Until(fmt.Sprintf(format, args...))
}

func (p person) key(event input.DispatchKeyEventType, code string) {
	p.T.Helper()
	p.Call(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: event, Code: code, Key: code})
}

// point holds the pointer at a place of the window.
func (p person) point(x, y float64) {
	p.T.Helper()
	p.Call(input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: "mousePressed", X: x, Y: y, Button: "left", Buttons: 1, ClickCount: 1})
}

func (p person) photograph(name string) {
	p.T.Helper()
	check(p.T, os.WriteFile(filepath.Join(*shots, "arena-"+name+".png"), p.Photo(), 0o644))
}

// TestTwoPagesThroughKills kills each node once during a match, always the one with both sockets.
func TestTwoPagesThroughKills(t *testing.T) {
	b := chromium.Start(t)
	site := startSite(t, "40s")
	ann := arrive(t, b, site, "ann")
	bob := arrive(t, b, site, "<i>bob</i>")
	playTogether(ann, bob)

	bob.point(30, 90) // the upper left corner
	ann.until(`pawn(%q).position.x < 200 && pawn(%[1]q).position.y < 200`, bob.name)

	for _, step := range []struct{ key, arrived string }{{"ArrowDown", "y > 900"}, {"KeyD", "x > 1500"}, {"ArrowUp", "y < 100"}} {
		sockets := ann.Eval(`sockets`)
		_, err := site.Kill(t.Context())
		check(t, err)
		ann.until(`sockets > %v`, sockets)
		ann.key("keyDown", step.key)
		bob.until(`pawn("ann").present && pawn("ann").position.%s && world.ticksLeft > 0`, step.arrived)
		ann.key("keyUp", step.key)
	}

	// A bot takes the pawn of a player who leaves, until the player is back.
	bob.Navigate("about:blank")
	ann.until(`!pawn(%q).present && world.ticksLeft > 0`, bob.name)
	bob.Load(func() { bob.Navigate(site.URL) })
	ann.until(`pawn(%q).present`, bob.name)

	ann.until(`(world.ticksLeft ?? 0) < 400`) // halfway, because each wait has a time limit
	for _, p := range []person{ann, bob} {
		p.until(`!$("#panel").hidden && $("#play").textContent === "Play again"`)
		p.until(`$("#profile").textContent.startsWith(%q + " · " + (pawn(%[1]q).score ?? 0) + " coin")`, p.name)
		p.until(`$("#leaders li") && $("#scores").textContent.includes(%q) && !$("i")`, bob.name)
	}
}

// TestShots writes the picture of the README, and some more to look at after a change of the design.
func TestShots(t *testing.T) {
	if *shots == "" {
		t.Skip("use the flag -shots to write pictures")
	}
	b := chromium.Start(t)
	site := startSite(t, "12s")
	ann := arrive(t, b, site, "Ann")
	bob := arrive(t, b, site, "Bob")
	ann.photograph("sign-in")
	playTogether(ann, bob)
	ann.point(300, 200)
	ann.until(`!$("#panel").hidden && $("#leaders li")`)
	ann.photograph("result")

	playTogether(ann, bob)
	for _, p := range []person{ann, bob} { // both chase the nearest coin
		p.Eval(fmt.Sprintf(`setInterval(() => {
			const from = pawn(%q).position, box = field.getBoundingClientRect(), scale = box.width / field.width;
			const distance = ({ position }) => Math.hypot(position.x - from.x, position.y - from.y);
			const { x, y } = world.coins.toSorted((a, b) => distance(a) - distance(b))[0].position;
			field.dispatchEvent(new PointerEvent("pointermove", { buttons: 1, clientX: box.x + x * scale, clientY: box.y + y * scale }));
		}, 50)`, p.name))
	}
	for left := 180; left > 40; left -= 40 {
		ann.until(`(world.ticksLeft ?? 0) < %d`, left)
		ann.photograph(fmt.Sprint("match-", left))
	}
	ann.Screen(390, 700, "dark")
	ann.photograph("narrow")
}
