package turns

import (
	"context"
	"fmt"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestDynamicWatch follows a log by names: with generated types, with dynamic ones, and without types.
func TestDynamicWatch(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // interceptors need decoded messages, so there is no encoded form
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		req := w.with(postMessage)
		for _, form := range []string{"*livev1.Page", "*dynamicpb.Message", "*emptypb.Empty"} {
			from := w.client
			if form == "*livev1.Page" {
				from = w.Node(0)
			}
			kind, err := from.Kind(ctx, "live.v1.Room")
			if err != nil {
				t.Fatal(err)
			}
			for range 2 * pageSize {
				w.run(form, req)
			}
			method, _ := kind.Method("Messages")
			request := method.NewRequest(form == "*emptypb.Empty")
			head := int64(2)
			if err := rpc.Recode(request, &livev1.After{After: head}); err != nil {
				t.Fatal(err)
			}
			for reply, err := range method.Watch(ctx, from, form, request) {
				page := new(livev1.Page)
				if err != nil || fmt.Sprintf("%T", reply) != form || rpc.Recode(page, reply) != nil || len(page.GetTexts()) == 0 {
					t.Fatalf("%s: the result is %T %v, %v", form, reply, reply, err)
				}
				for _, m := range page.GetTexts() {
					head++
					if m.GetNumber() != head {
						t.Fatalf("%s: message %d has come in place of %d", form, m.GetNumber(), head)
					}
				}
				proto.Reset(reply)
				if head > 3*pageSize { // the reply belongs to the reader
					break
				}
				w.run(form, req)
			}
			for _, name := range []string{"Write", "Tell"} {
				method, _ = kind.Method(name)
				var codes []connect.Code
				for _, err := range method.Watch(ctx, from, form, method.NewRequest(false)) {
					codes = append(codes, connect.CodeOf(err))
				}
				if len(codes) != 1 || codes[0] != connect.CodeInvalidArgument {
					t.Errorf("%s: a watch of %s has the results %v", form, name, codes)
				}
			}
		}
	})
}

// TestWatchCopiesRequest builds watches from one request, and changes it before their loops begin.
func TestWatchCopiesRequest(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		for range 3 {
			w.run("a", w.with(postMessage))
		}
		kind, err := w.Node(0).Kind(t.Context(), "live.v1.Room")
		if err != nil {
			t.Fatal(err)
		}
		method, _ := kind.Method("Messages")
		req := &livev1.After{After: 1}
		typed := cajun.Watch(t.Context(), w.room("a").Messages, req)
		dynamic := method.Watch(t.Context(), w.Node(0), "a", req)
		req.After = 2
		check := func(page *livev1.Page, err error) bool {
			if err != nil || page.GetTexts()[0].GetNumber() != 2 {
				t.Errorf("the first page is %v, %v", page, err)
			}
			return false
		}
		typed(check)
		dynamic(func(page proto.Message, err error) bool { return check(page.(*livev1.Page), err) })
	})
}

// firstPages watches the method of a Pid whose type is a type parameter, and then a function around it.
func firstPages[P interface {
	Messages(context.Context, *livev1.After) (*livev1.Page, error)
}](ctx context.Context, pid P) (errs []error) {
	around := func(ctx context.Context, r *livev1.After) (*livev1.Page, error) { return pid.Messages(ctx, r) }
	for _, method := range []func(context.Context, *livev1.After) (*livev1.Page, error){pid.Messages, around} {
		for _, err := range cajun.Watch(ctx, method, new(livev1.After)) {
			errs = append(errs, err)
			break
		}
	}
	return errs
}

func TestWatchInGenericFunction(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		if errs := firstPages(t.Context(), w.room("a")); errs[0] != nil || connect.CodeOf(errs[1]) != connect.CodeInvalidArgument {
			t.Errorf("got %v, want a result and a refusal", errs)
		}
	})
}
