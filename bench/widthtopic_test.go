package bench

import (
	"fmt"
	"io"
	"net/http/httptest"
	"runtime"
	"testing"

	"github.com/coder/websocket"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
)

// BenchmarkWidthTopic publishes an event with 100 messages to the streams of WebSockets. The figures are per reader, and include its client.
func BenchmarkWidthTopic(b *testing.B) {
	for _, readers := range []int{100, 1000} {
		b.Run(fmt.Sprint("readers=", readers), func(b *testing.B) { publishToSockets(b, readers) })
	}
}

func publishToSockets(b *testing.B, readers int) {
	const streamsPerSocket = 10
	host := benchv1cajun.HostMatch(func(self *cajun.Self, world *benchv1.World) (*match, error) {
		world.Terrain = newTerrain()
		for i := range int32(100) {
			world.Avatars = append(world.Avatars, &benchv1.Avatar{X: i, Y: i, Dx: 1, Dy: 1})
		}
		return &match{self: self, world: world}, nil
	})
	node := cajuntest.Start(b, 1, cajun.WithLogger(quiet()), host).Node(0)
	server := httptest.NewServer(gateway.NewHandler(node, gateway.WithSocket()))
	defer server.Close()
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	await := func(conn *websocket.Conn, frames int) {
		for frames > 0 {
			_, frame, err := conn.Reader(b.Context())
			check(err)
			size, err := io.Copy(io.Discard, frame)
			check(err)
			if isHeartbeat := size == int64(len("{}")); !isHeartbeat {
				frames--
			}
		}
	}

	var sockets []*websocket.Conn
	for range readers / streamsPerSocket {
		conn, _, err := websocket.Dial(b.Context(), server.URL+"/cajun/socket", nil)
		check(err)
		defer conn.CloseNow()
		send := func(frame string) { check(conn.Write(b.Context(), websocket.MessageText, []byte(frame))) }
		send(`{"type":"headers"}`)
		for i := range streamsPerSocket {
			send(fmt.Sprintf(`{"type":"stream","id":%d,"method":"bench.v1.Match/Frames","key":"m"}`, i+1))
		}
		send(`{"type":"call","id":99,"method":"bench.v1.Match/Stop","key":"m"}`) // its reply shows that the streams are open
		await(conn, 1)
		sockets = append(sockets, conn)
	}

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	cpu := cpuTime(b)
	for b.Loop() {
		check(benchv1cajun.NewMatchPid(node, "m").Tick(b.Context(), new(emptypb.Empty)))
		for _, conn := range sockets {
			await(conn, streamsPerSocket)
		}
	}
	runtime.ReadMemStats(&after)

	sent := float64(b.N * readers)
	b.ReportMetric(float64(after.Mallocs-before.Mallocs)/sent, "allocs/reader")
	b.ReportMetric(float64(cpuTime(b)-cpu)/sent, "cpu-ns/reader")
}
