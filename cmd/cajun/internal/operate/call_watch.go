package operate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"syscall"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

// heartbeat is the longest time between two messages of a console that serves a watch.
const heartbeat = 5 * time.Second

// errNoReader means that the output is a pipe whose reader has ended, as head does.
var errNoReader = errors.New("nobody reads the output")

// callWatch is an invocation of cajun call --watch.
type callWatch struct {
	*session
	// request has the position behind the last printed result.
	request *adminv1.WatchCallRequest
	// hasBegun is true if a console has accepted the watch.
	hasBegun bool
	// failures counts the streams that have failed since the last message, and reason is the last one that was printed.
	failures int
	reason   string
}

// watchCall prints the results of a call until the command is interrupted. Once a console has accepted the watch, only a refusal ends
// it, because nodes restart.
func watchCall(s *session, r *adminv1.CallActorRequest) error {
	ctx, stop := whileRead(s.ctx, s.out)
	defer stop()
	w := &callWatch{session: s,
		request: &adminv1.WatchCallRequest{Kind: r.GetKind(), Key: r.GetKey(), Method: r.GetMethod(), RequestJson: r.GetRequestJson()}}
	backoff := sleep.Backoff{First: 100 * time.Millisecond, Longest: 3 * time.Second, Jitter: sleep.AroundStep}
	for {
		lost, err := w.follow(ctx)
		switch explained := s.Explain(lost); {
		case errors.Is(err, syscall.EPIPE), context.Cause(ctx) == errNoReader:
			return nil
		case err != nil:
			return err
		case ctx.Err() != nil:
			return ctx.Err()
		case !w.hasBegun, errors.Is(explained, remote.ErrNotPermitted), connect.CodeOf(lost) == connect.CodeInvalidArgument,
			connect.CodeOf(lost) == connect.CodeResourceExhausted && w.failures == 0: // a reply is too large
			return explained
		case explained.Error() != w.reason:
			w.reason = explained.Error()
			s.warn("The live query is interrupted, and will resume: %s", w.reason)
		}
		w.failures++
		backoff.Wait(ctx, w.failures)
	}
}

// follow prints the results of one stream. It returns why the stream is lost, or else the error of the output.
func (w *callWatch) follow(ctx context.Context) (lost, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(w.Timeout(), cancel)
	defer silence.Stop()
	why := func(err error) error {
		if ctx.Err() != nil {
			return connect.NewError(connect.CodeDeadlineExceeded, "the node does not answer")
		}
		return err
	}
	stream, err := w.WatchCall(ctx, w.request)
	if err != nil {
		return why(err), nil
	}
	defer stream.Close()
	for {
		reply, err := stream.Receive()
		if err != nil {
			return why(err), nil
		}
		silence.Stop()
		if w.reason != "" { // a slow reader of the output is no silent console
			w.warn("The live query has resumed.")
		}
		w.hasBegun = true
		w.failures = 0
		w.reason = ""
		if len(reply.GetPosition()) > 0 {
			if err := w.printResult(reply); err != nil {
				return nil, err
			}
			w.request.Position = reply.GetPosition()
		}
		silence.Reset(heartbeat + w.Timeout())
	}
}

// printResult prints a result in one line.
func (w *callWatch) printResult(r *adminv1.WatchCallResponse) (err error) {
	switch now := time.Now().Format(time.TimeOnly); {
	case w.output == asJSON && r.GetCode() != "":
		err = printJSONLine(w.out, map[string]any{"error": map[string]string{"code": r.GetCode(), "message": r.GetError()}})
	case w.output == asJSON:
		err = printJSONLine(w.out, map[string]any{"reply": json.RawMessage(r.GetReplyJson())})
	case r.GetCode() != "":
		_, err = fmt.Fprintf(w.out, "%s  %s\n", now, human.Clean("error "+r.GetCode()+": "+r.GetError()))
	default:
		_, err = fmt.Fprintf(w.out, "%s  %s\n", now, human.Clean(r.GetReplyJson()))
	}
	return err
}

// watchAdvice names the methods that can be watched.
func watchAdvice(list *adminv1.ListMethodsResponse) string {
	var names []string
	for _, m := range list.GetMethods() {
		if m.GetOnlyReads() {
			names = append(names, m.GetName())
		}
	}
	if len(names) == 0 {
		return "no method of this actor type has the option idempotency_level = NO_SIDE_EFFECTS"
	}
	return "watch one with NO_SIDE_EFFECTS (" + strings.Join(names, ", ") + ")"
}

// printJSONLine prints a value as JSON in one line.
func printJSONLine(out io.Writer, value any) error {
	var line strings.Builder
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return err
	}
	_, err := io.WriteString(out, human.PrintableJSON(line.String()))
	return err
}
