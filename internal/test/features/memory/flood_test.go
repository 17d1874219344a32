//go:build linux

package memory

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	// floodedVariable has the database of a child process that is the host of a flood.
	floodedVariable = "CAJUN_TEST_FLOODED"
	// floodedLimit is the GOMEMLIMIT of that host. It ends if it maps more than hardCap.
	floodedLimit, hardCap = 256 * mib, 640 * mib
)

// warehouse is shared by the actors of the host. They handle nothing while it is closed.
type warehouse struct {
	probev1cajun.UnimplementedCounter
	started  time.Time
	isClosed atomic.Bool
	handled  atomic.Int64
}

// Add runs the script "close" or "open", and returns the number of the handled calls and messages.
func (w *warehouse) Add(_ context.Context, p *parcel) (*probev1.AddReply, error) {
	if p.GetScript() != "" {
		w.isClosed.Store(p.GetScript() == "close")
	}
	return &probev1.AddReply{Sum: w.handled.Load()}, nil
}

// Note is at AT_MOST_ONCE. The calls behind it fill the mailbox.
func (w *warehouse) Note(context.Context, *parcel) error {
	for w.isClosed.Load() {
		time.Sleep(50 * time.Millisecond)
	}
	w.handled.Add(1)
	return nil
}

// NoteOnce is durable. The messages behind it fill the inbox.
func (w *warehouse) NoteOnce(context.Context, *parcel) error {
	if w.isClosed.Load() {
		return cajun.RetryIn(errors.New("the warehouse is closed"), time.Second+time.Since(w.started)/2) // the method has only 10 attempts
	}
	w.handled.Add(1)
	return nil
}

func floodOptions(database string) cajun.Option {
	return cajun.Options(cajunpg.With(database), cajun.WithListen("127.0.0.1:0"), cajun.WithLeaseTTL(time.Minute), cajun.WithCallTimeout(5*time.Minute),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))))
}

// runFloodedHost runs the host until its standard input ends.
func runFloodedHost(database string) {
	if err := syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: hardCap, Max: hardCap}); err != nil {
		log.Fatal(err)
	}
	w := &warehouse{started: time.Now()}
	_, err := cajun.Start(context.Background(), floodOptions(database),
		probev1cajun.HostCounter(func(*cajun.Self, *probev1.CounterState) (*warehouse, error) { return w, nil }))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("started")
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// startFloodedHost starts the child process. The context ends with it.
func startFloodedHost(t *testing.T, database string) context.Context {
	var stderr bytes.Buffer
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), floodedVariable+"="+database, fmt.Sprint("GOMEMLIMIT=", floodedLimit), "GOGC=100")
	cmd.Stderr = &stderr
	in := harness.Must(cmd.StdinPipe())
	out := harness.Must(cmd.StdoutPipe())
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	_, _ = bufio.NewReader(out).ReadString('\n') // otherwise the child has ended

	ctx, ended := context.WithCancel(context.Background())
	go func() {
		defer ended()
		if err := cmd.Wait(); err != nil {
			t.Errorf("the host has ended with %v: %.1000s", err, &stderr)
		}
	}()
	t.Cleanup(func() {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		t.Logf("%s", regexp.MustCompile(`VmHWM:.*`).Find(status))
		_ = in.Close()
		<-ctx.Done()
	})
	return ctx
}

// flooder is a client of the gateway.
type flooder struct {
	t       *testing.T
	ctx     context.Context
	gateway http.Handler
	// taken counts the one-way calls and messages with the status 200.
	taken atomic.Int64
}

func (f *flooder) post(key, method string, body []byte) *httptest.ResponseRecorder {
	r := httptest.NewRequestWithContext(f.ctx, http.MethodPost, "/actors/"+key+"/probe.v1.Counter/"+method, bytes.NewReader(body))
	r.Header.Set("Content-Type", "application/proto")
	r.Header.Set("Connect-Timeout-Ms", "120000")
	answer := httptest.NewRecorder()
	f.gateway.ServeHTTP(answer, r)
	return answer
}

// add makes an ordinary call, which has to succeed. It returns the number of the handled calls and messages.
func (f *flooder) add(key, script string) int64 {
	answer := f.post(key, "Add", harness.Must(proto.Marshal(parcelOf(script, 0))))
	reply := new(probev1.AddReply)
	if err := proto.Unmarshal(answer.Body.Bytes(), reply); answer.Code != http.StatusOK || err != nil {
		f.t.Errorf("an ordinary call has the status %d: %s", answer.Code, answer.Body)
	}
	return reply.GetSum()
}

// send sends requests of this size to 200 actors, until isDone. That gets the bytes that were offered, and those that were taken.
func (f *flooder) send(method string, size int, isDone func(offered, taken int64) bool) {
	body := harness.Must(proto.Marshal(parcelOf("", size)))
	before := f.taken.Load()
	var offered atomic.Int64
	var senders sync.WaitGroup
	for range 8 {
		senders.Go(func() {
			for !f.t.Failed() && !isDone(offered.Load()*int64(size), (f.taken.Load()-before)*int64(size)) {
				switch answer := f.post(fmt.Sprint(offered.Add(1)%200), method, body); answer.Code {
				case http.StatusOK:
					f.taken.Add(1)
				case http.StatusTooManyRequests:
					time.Sleep(10 * time.Millisecond)
				default:
					f.t.Errorf("%s has the status %d: %s", method, answer.Code, answer.Body)
				}
			}
		})
	}
	senders.Wait()
}

// TestFloodsThroughAGateway offers a host three times its limit while its actors handle nothing, and then lets it take ten times its limit.
func TestFloodsThroughAGateway(t *testing.T) {
	thorough.Only(t, "it sends several gigabytes")
	if bubble.RaceDetector {
		t.Skip("the race detector takes several times the memory of the program")
	}
	for method, size := range map[string]int{"Note": 3800 << 10, "NoteOnce": 110 << 10} {
		t.Run(method, func(t *testing.T) {
			database := pgtest.New(t, "").Conn
			f := &flooder{t: t, ctx: startFloodedHost(t, database)}
			node := harness.Must(cajun.Start(t.Context(), floodOptions(database), cajun.WithClientOnly()))
			defer node.Close()
			f.gateway = gateway.NewHandler(node)

			var ordinary sync.WaitGroup
			var isOver atomic.Bool
			defer ordinary.Wait()
			defer isOver.Store(true)
			ordinary.Go(func() {
				for i := 0; !isOver.Load() && !t.Failed(); i++ {
					f.add(fmt.Sprint("ordinary", i), "")
					time.Sleep(50 * time.Millisecond)
				}
			})

			f.add("manager", "close")
			f.send(method, size, func(offered, _ int64) bool { return offered >= 3*floodedLimit })
			f.add("manager", "open")
			f.send(method, size, func(_, taken int64) bool { return taken >= 10*floodedLimit })
			harness.Until(t, time.Minute, "all that was taken is handled", func() bool { return t.Failed() || f.add("manager", "") >= f.taken.Load() })
		})
	}
}
