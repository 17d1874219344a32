package cajun

import (
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/dispatch"
	"github.com/cajun-go/cajun/internal/sleep"
)

// ErrLogRestarted matches the error with which [Watch] tells that a log has begun anew, for example after the deletion of its actor. The
// watch goes on with its first request, so drop the entries that you have.
var ErrLogRestarted = dispatch.ErrLogRestarted

// Watch returns the result of a call at once, and again whenever it changes. The method needs the option NO_SIDE_EFFECTS, and no
// other code. Pass the method of a Pid itself, because Watch refuses a function around it:
//
//	for reply, err := range cajun.Watch(ctx, alice.Balance, req) {
//
// If that function is a method or has type parameters, it runs once before the refusal. Its calls with the given context fail.
//
// A watch also follows the actors that the handler calls. Each result shows one moment, and no result is older than the one before.
// A slow loop skips results, and gets the last one. An error is a result, too, so the loop may continue after it. The watch survives
// moves of actors and failures of nodes. It ends with an error when ctx ends or the node is closed, or if it cannot begin.
//
// If a reply sets a field "next" with the type of the request, the watch continues with that request. So the reader of a log gets
// each page once, or [ErrLogRestarted].
// Watch copies req, and each loop over its result begins with that copy. The page docs/live.md has all rules.
func Watch[Req, Res proto.Message](ctx context.Context, method func(context.Context, Req) (Res, error), req Req) iter.Seq2[Res, error] {
	read, err := dispatch.CaptureRead(ctx, method, req)
	return typed[Res](follow(ctx, read, err))
}

// follow returns the results of a watch, or only the refusal if that is not nil. Each loop begins a new watch.
//
//go:noinline // see "Compile time" in docs/architecture.md
func follow(ctx context.Context, read dispatch.Read, refusal error) iter.Seq2[proto.Message, error] {
	read.Request = proto.Clone(read.Request) // the caller may change it before the loop
	return func(yield func(proto.Message, error) bool) {
		var reader *dispatch.Reader
		err := refusal
		if err == nil {
			reader, err = dispatch.Watch(ctx, read, sleep.NewBell())
		}
		if err != nil {
			yield(nil, err)
			return
		}
		defer reader.Close()
		for {
			u := reader.Next(ctx)
			reply := u.Reply
			if reply != nil && !read.Method.Options.Immutable {
				reply = proto.Clone(reply) // other readers have the same update
			}
			if !yield(reply, u.Err) || u.IsLast {
				return
			}
		}
	}
}
