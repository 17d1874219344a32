//go:build unix

package gateway_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// inputs reports each call, and changes no state.
type inputs struct {
	probev1cajun.UnimplementedCounter
	handled chan<- struct{}
}

func (i *inputs) Add(context.Context, *probev1.AddRequest) (*probev1.AddReply, error) {
	i.handled <- struct{}{}
	return new(probev1.AddReply), nil
}

// BenchmarkInput sends one small call at a time over TCP. cpu-ns/op is the CPU time of the process, which includes a minimal client.
func BenchmarkInput(b *testing.B) {
	handled := make(chan struct{}, 1)
	host := probev1cajun.HostCounter(func(*cajun.Self, *probev1.CounterState) (*inputs, error) { return &inputs{handled: handled}, nil })
	base := baseOf(b, cajuntest.Start(b, 1, host, gateway.With("127.0.0.1:0", gateway.WithSocket())).Node(0))
	const request = `{"amount":1}`
	measure := func(b *testing.B, input func() error) {
		b.ReportAllocs()
		before := cpuTime(b)
		for b.Loop() {
			if err := input(); err != nil {
				b.Fatal(err)
			}
			<-handled
		}
		b.ReportMetric(float64(cpuTime(b)-before)/float64(b.N), "cpu-ns/op")
	}

	b.Run("POST", func(b *testing.B) {
		conn, err := net.Dial("tcp", strings.TrimPrefix(base, "http://")) // http.Client would cost as much as the gateway
		if err != nil {
			b.Fatal(err)
		}
		defer conn.Close()
		responses := bufio.NewReader(conn)
		post := fmt.Appendf(nil, "POST /keys/room/probe.v1.Counter/Add HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"+
			"Content-Length: %d\r\n\r\n%s", len(request), request)

		measure(b, func() error {
			_, _ = conn.Write(post) // the read fails, too
			response, err := http.ReadResponse(responses, nil)
			if err != nil {
				return err
			}
			defer response.Body.Close()
			if response.StatusCode != http.StatusOK {
				return fmt.Errorf("got %s", response.Status)
			}
			_, err = io.Copy(io.Discard, response.Body)
			return err
		})
	})
	for _, name := range []string{"socket call", "socket send"} {
		b.Run(name, func(b *testing.B) {
			ctx := context.Background()
			conn, _, err := websocket.Dial(ctx, base+"/cajun/socket", nil)
			if err != nil {
				b.Fatal(err)
			}
			defer conn.CloseNow()
			_ = conn.Write(ctx, websocket.MessageText, []byte(`{"type":"headers"}`)) // the next write fails, too

			id := 0
			measure(b, func() error {
				frame := fmt.Appendf(nil, `{"type":"call","method":"probe.v1.Counter/Add","key":"room","request":%s`, request)
				if name == "socket call" {
					id++
					frame = fmt.Appendf(frame, `,"id":%d`, id)
				}
				err := conn.Write(ctx, websocket.MessageText, append(frame, '}'))
				for answer := []byte("{}"); id > 0 && err == nil && string(answer) == "{}"; {
					_, answer, err = conn.Read(ctx)
				}
				return err
			})
		})
	}
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
