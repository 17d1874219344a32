//go:build slow

package operate_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	framework "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	"github.com/cajun-go/cajun/console"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// watchedRoom has a text and a log.
type watchedRoom struct {
	livev1cajun.Room
	state *livev1.RoomState
	rows  livev1cajun.RoomCollections
}

func (r *watchedRoom) Write(ctx context.Context, m *livev1.Text) (*livev1.Text, error) {
	r.state.Text = m.GetText()
	return m, r.rows.Messages.Append(ctx, new(livev1.Text))
}

func (r *watchedRoom) Get(ctx context.Context, _ *livev1.Text) (*livev1.Text, error) {
	if r.state.GetText() == "fail" {
		return nil, connect.NewError(connect.CodeNotFound, "no text for "+framework.Principal(ctx)+"\x1b[2J")
	}
	return &livev1.Text{Text: r.state.GetText()}, nil
}

func (r *watchedRoom) Messages(ctx context.Context, after *livev1.After) (*livev1.Page, error) {
	texts, err := r.rows.Messages.After(after.GetAfter()).Limit(1).Collect(ctx)
	page := &livev1.Page{Texts: texts}
	if len(texts) > 0 {
		page.Next = &livev1.After{After: texts[0].GetNumber()}
	}
	return page, err
}

type noWork struct{}

func (noWork) Work(*framework.Process[*watchedRoom], *livev1.Text) error { return nil }

// rooms is a cluster whose node 0 hosts rooms, and whose node 1 has the console in CAJUN_ADDR.
type rooms struct {
	*cajuntest.Cluster
	t         *testing.T
	isRevoked atomic.Bool
}

func startRooms(t *testing.T) *rooms {
	c := &rooms{Cluster: cajuntest.Start(t, 0), t: t}
	c.Add(livev1cajun.HostRoom(func(self *framework.Self, s *livev1.RoomState) (*watchedRoom, error) {
		return &watchedRoom{state: s, rows: livev1cajun.NewRoomCollections(self)}, nil
	}, noWork{}))
	addConsole(t, c.Cluster, func(*http.Request) (console.Operator, error) {
		if c.isRevoked.Load() {
			return console.Operator{}, errors.New("revoked")
		}
		return console.Operator{Name: "Olga", Data: true, Changes: true}, nil
	})
	return c
}

func (c *rooms) write(text string) {
	c.t.Helper()
	if _, err := livev1cajun.NewRoomPid(c.Node(0), "go").Write(c.t.Context(), &livev1.Text{Text: text}); err != nil {
		c.t.Fatal(err)
	}
}

// running is a command whose output goes to a pipe.
type running struct {
	t         *testing.T
	pipe      *os.File
	lines     *bufio.Scanner
	interrupt func()
	ended     chan struct{}
	code      int
	stderr    strings.Builder
}

func begin(t *testing.T, line string) *running {
	from, to, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	r := &running{t: t, pipe: from, lines: bufio.NewScanner(from), interrupt: cancel, ended: make(chan struct{})}
	go func() {
		defer close(r.ended)
		defer to.Close()
		r.code = command.Run(ctx, strings.Split(line, " "), to, &r.stderr)
	}()
	t.Cleanup(func() { cancel(); from.Close(); <-r.ended })
	return r
}

// prints compares the end of the next line.
func (r *running) prints(want string) {
	r.t.Helper()
	if !r.lines.Scan() || !strings.HasSuffix(r.lines.Text(), want) {
		r.interrupt()
		<-r.ended
		r.t.Fatalf("the next line is %q, want %q\n%s", r.lines.Text(), want, &r.stderr)
	}
}

func (r *running) endsWith(code int, stderr string) {
	r.t.Helper()
	<-r.ended
	if r.code != code || !strings.Contains(r.stderr.String(), stderr) || (stderr == "" && r.stderr.Len() > 0) {
		r.t.Errorf("exit code %d, want %d with %q\n%s", r.code, code, stderr, &r.stderr)
	}
}

func TestWatchPrintsResultsAndErrors(t *testing.T) {
	c := startRooms(t)
	text := begin(t, "call --watch Room/go Get {}")
	lines := begin(t, "call Room/go Get {} -w -o json")
	revoked := begin(t, "call -w Room/go Get {}")
	revoked.prints("  {}")
	for _, step := range [][3]string{
		{"", "  {}", `{"reply":{}}`},
		{"<a>\n", `  {"text":"<a>\n"}`, `{"reply":{"text":"<a>\n"}}`},
		{"fail", `  error not_found: no text for operator:Olga\u001b[2J`, `{"error":{"code":"not_found","message":"no text for operator:Olga\u001b[2J"}}`},
		{"b", `  {"text":"b"}`, `{"reply":{"text":"b"}}`},
	} {
		c.write(step[0])
		text.prints(step[1])
		lines.prints(step[2])
	}
	text.interrupt()
	text.endsWith(130, "")
	lines.pipe.Close() // and no further result comes
	lines.endsWith(0, "")
	c.isRevoked.Store(true)
	c.write("c")
	revoked.endsWith(4, "not permitted")
	for revoked.lines.Scan() {
		if strings.Contains(revoked.lines.Text(), `"c"`) {
			t.Error("a result has come after the right was revoked")
		}
	}
}

func TestWatchSurvivesItsConsole(t *testing.T) {
	c := startRooms(t)
	c.write("a")
	log := begin(t, `call -w Room/go Messages {"after":0} -o json`)
	value := begin(t, "call -w Room/go Get {}")
	page := func(n int) {
		t.Helper()
		log.prints(fmt.Sprintf(`{"texts":[{"number":"%d"}],"next":{"after":"%[1]d"}}}`, n))
	}
	page(1)
	value.prints(`{"text":"a"}`)
	c.Kill(1)
	c.write("a")
	c.write("a")
	c.Restart(1)
	page(2)
	page(3)
	c.Kill(1) // at the end of the log
	c.Restart(1)
	pgtest.Until(t, "both watches have come back", func() bool { return strings.HasSuffix(c.metrics(1), " 2\n") })
	c.write("b")
	page(4)
	value.prints(`{"text":"b"}`)
	log.interrupt()
	log.endsWith(130, "The live query has resumed.")
}

// metrics returns the line with the number of a node's watches.
func (c *rooms) metrics(node int) string {
	var all strings.Builder
	if err := c.Node(node).WriteMetrics(&all); err != nil {
		c.t.Fatal(err)
	}
	for line := range strings.Lines(all.String()) {
		if strings.HasPrefix(line, "cajun_watch_feeds") {
			return line
		}
	}
	return ""
}

func TestWatchRefusals(t *testing.T) {
	startRooms(t)
	for line, want := range map[string]string{
		"call -w Room/go Write {}":     "Write may have side effects, and a live query would run it repeatedly: watch one with NO_SIDE_EFFECTS (Get, ",
		"call -w Room/go":              "--watch needs a method",
		`call -w Room/go Get {"to":1}`: "the request is invalid",
	} {
		begin(t, line).endsWith(1, want)
	}
	begin(t, "call -w -y Room/go Get {}").endsWith(2, "watch")
}
