package linktest

import (
	"reflect"
	"testing"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// testLargeNumbers lets all counters of requests and responses pass 10^8, 2^31, 2^32 and 2^53, where narrow types and floats fail.
func testLargeNumbers(t *testing.T, n *net) {
	a := n.open("a")
	b := n.open("b")
	count := 0
	for _, boundary := range []uint64{1e8, 1 << 31, 1 << 32, 1 << 53} {
		for _, number := range []uint64{boundary - 1, boundary, boundary + 1} {
			count++
			request := link.Request{
				ID: number, Epoch: number, Watermark: number, OpenBelow: []uint64{number - 1},
				Envelope: link.Envelope{CallID: guarantee.CallID{Session: "s", Sequence: number}},
				Task:     &link.Task{Kind: link.TaskDeliver, Sequence: number}, Payload: []byte("request"),
			}
			a.mustSend(b.peer(), request)
			if got := b.waitFor(count); len(got) != count || !reflect.DeepEqual(got[count-1].request, request) {
				t.Fatalf("after the request %+v, the peer has %+v", request, got)
			}

			response := link.Response{
				ID: number, Part: number, Probe: number, Redirect: &link.Redirect{Owner: "c", Epoch: number}, Payload: []byte("reply"),
			}
			if err := b.Send(t.Context(), a.peer(), link.Frame{Response: &response}); err != nil {
				t.Fatal(err)
			}
			if got := a.waitFor(count); len(got) != count || !reflect.DeepEqual(got[count-1].reply, response) {
				t.Fatalf("after the response %+v, the peer has %+v", response, got)
			}
		}
	}
}
