package gateway

import (
	"cmp"
	"context"
	"crypto/cipher"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/protocopy"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file has one watch of a client. A stream serves several (watch_stream.go), and each passes the route of a call (watch_route.go).

// ViaWatch is the value of Request.Via for live queries.
const ViaWatch = "watch"

// maxWatchRequest bounds the request of a watch, and also its tag, because the gateway keeps them while the watch lasts.
const maxWatchRequest = 64 << 10

// beginBackoff is the time until a watch that has failed begins again.
var beginBackoff = sleep.Backoff{First: 250 * time.Millisecond, Longest: 20 * time.Second, Jitter: sleep.AroundStep}

// watch is one watch of a client. It has no goroutine. It can begin again at any time, because its tag says what the client has.
type watch struct {
	stream *watchStream
	// invalid is set if the watch can never work.
	invalid error
	address
	// first is the request that the client has sent, in JSON unless isBinary is true.
	first    string
	isBinary bool
	// origin begins each tag that the client gets. tag is the rest of the last one.
	origin   string
	tag      tag
	decision decision
	// resent is the text of the tag whose result the client wants again. It is empty after the first update.
	resent string

	// reader is nil until the watch begins, which it tries at beginAt. failures counts the beginnings since the last reply.
	reader   *dispatch.Reader
	beginAt  time.Time
	failures int
	isEnded  bool
	// charge is for the decoded request, which the reader keeps.
	charge budget.Charge
	// These describe the calls of the reader. request is encoded.
	server             *kindServer
	target             *schema.Method
	principal, request string
	// cipher and scope encrypt the lives in the tag of a log. They are equal for all readers of a feed.
	cipher cipher.AEAD
	scope  []byte
}

// newWatch returns a watch that has not begun. It keeps nothing of asked that has no bound.
func newWatch(s *watchStream, asked *watchv1.Watch) *watch {
	w := &watch{stream: s}
	if err := w.read(asked); err != nil {
		w = &watch{stream: s, invalid: err}
	}
	w.charge = s.client.NewCharge()
	return w
}

// read takes over what the client has asked for.
func (w *watch) read(asked *watchv1.Watch) (err error) {
	w.service, w.method, _ = strings.Cut(asked.GetMethod(), "/")
	w.key, w.keyed = asked.GetKey(), asked.GetKey() != ""
	_, w.isBinary = asked.GetRequest().(*watchv1.Watch_Binary)
	switch size := max(len(asked.GetJson()), len(asked.GetBinary()), len(asked.GetTag())); {
	case !isName(w.service) || !isName(w.method):
		return refuse(connect.CodeInvalidArgument, "%.100q is no method: write <package.Service>/<Method>", asked.GetMethod())
	case reserved(w.service):
		return refuse(connect.CodeUnimplemented, "the gateway does not serve watches of %s", w.service)
	case len(w.key) > cajun.MaxKey:
		return refuse(connect.CodeInvalidArgument, "the key has %d bytes, but the maximum is %d: use a hash of the key", len(w.key), cajun.MaxKey)
	case size > maxWatchRequest:
		return refuse(connect.CodeInvalidArgument, "the request or the tag of the watch has %d bytes, but the maximum is %d", size, maxWatchRequest)
	}
	w.first = asked.GetJson() + string(asked.GetBinary())
	w.origin = originOf(asked.GetMethod(), w.key, w.first)
	w.tag, err = parseTag(w.origin, asked.GetTag())
	if asked.GetResend() {
		w.resent = strings.Clone(strings.TrimPrefix(asked.GetTag(), w.origin))
		clear(w.tag.hash[:])
	}
	return err
}

// begin starts a reader. It returns the update for the client if that fails, or else nil.
func (w *watch) begin(ctx context.Context) *update {
	if w.invalid != nil {
		return w.fail(w.invalid)
	}
	ctx, cancel := context.WithTimeout(ctx, routeTimeout)
	defer cancel()
	server, target, err := w.stream.kinds.method(ctx, &w.address)
	if err != nil {
		return w.fail(err)
	}
	w.server = server
	w.target = target
	if w.tag.isAdvanced && !w.keyed { // the next request of a log need not repeat the key
		if first := target.NewRequest(false); w.decodeFirst(&w.charge, first) == nil {
			w.key, w.keyed = target.Key(first)
		}
	}
	if p := w.pass(ctx, &w.charge, w.startReader); p.err != nil {
		return w.fail(p.err)
	}
	return nil
}

// startReader is the end of the route of a watch that begins. The interceptors see no reply.
func (w *watch) startReader(ctx context.Context, key string, req proto.Message, _ connect.ServerStream) error {
	_ = w.charge.Keep(0) // the stream's client is never closed
	read, err := w.target.ReadOf(w.stream.node, key, req)
	if err != nil {
		return publicError(err)
	}
	read.Stays = w.stream.isIntercepted() // each next request has to pass the interceptors, which may change or refuse it
	if read.Next != 0 {
		w.cipher, err = engine.PartsOf(w.stream.node).Effects().CipherFor(ctx, "tags of watches")
		if err != nil {
			return publicError(err)
		}
		w.scope = []byte("lives " + w.procedure() + " " + key)
		read.Lives = w.openLives()
	}
	w.reader, err = dispatch.Watch(ctx, read, w.stream.bell)
	if err != nil {
		return publicError(err)
	}
	encoded, _ := encodeBinary(req) // dispatch.Watch has done the same
	w.principal, w.request = dispatch.Principal(ctx), string(encoded)
	switch {
	case !w.tag.isAdvanced && read.Next == 0:
	case !w.stream.isIntercepted():
		w.tag.next = w.request // in the same form as for all other readers of the feed
	case !w.tag.isAdvanced:
		first := w.target.NewRequest(false) // without the changes of the interceptors
		_ = w.decodeFirst(nil, first)       // the route has done the same, and has charged it
		encoded, _ = encodeBinary(first)
		w.tag.next = string(encoded)
	}
	return nil
}

// stop ends the reader. The watch begins again later, unless it has ended.
func (w *watch) stop() {
	if w.reader != nil {
		w.reader.Close()
		w.reader = nil
	}
	w.charge.Release()
	w.beginAt = time.Time{}
	w.failures++
	if w.failures > 1 {
		w.beginAt = time.Now().Add(beginBackoff.Pause(w.failures - 1))
	}
}

// fail stops the watch, and returns the update with the error, or nil if the client has it. The watch ends, unless the error may pass.
func (w *watch) fail(err error) *update {
	w.stop()
	e := w.stream.faults.log(w.stream.config.logger, "", ownError(err))
	e, _ = forClient(e, w.stream.config.noCallStatus)
	switch e.Code() {
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeResourceExhausted, connect.CodeAborted, connect.CodeCanceled:
	default:
		w.isEnded = true
	}
	return w.ifNew(w.stream.format.errorUpdate(e, w.tag, w.isEnded))
}

// ifNew returns the update and notes its tag, or returns nil if the client already has this result. A result that is only sent again
// keeps the client's tag, by which the client knows it, although the lives of a feed may have another text.
func (w *watch) ifNew(u *update) *update {
	had := u.tag
	resent := w.resent
	had.lives = w.tag.lives
	w.resent = ""
	w.tag.lives = u.tag.lives
	if u.tag == w.tag && !w.isEnded {
		return nil
	}
	w.tag = u.tag
	if resent != "" && resent == had.String() { // server-sent events, which contain their tags, are never sent again
		return &update{tag: had, tagText: resent, encoded: u.encoded, refusal: u.refusal}
	}
	return u
}

// isStale reports whether the schema of the kind has changed since the watch began.
func (w *watch) isStale(ctx context.Context) bool {
	kind, err := w.stream.node.Kind(ctx, w.service)
	return err == nil && kind != w.server.kind // without hosts, the reader reports the failure
}

// deliver returns the update for a result of the reader, or nil if the client needs none.
func (w *watch) deliver(ctx context.Context, result *dispatch.Update, now time.Time) *update {
	if w.isStale(ctx) {
		w.stop()
		return nil
	}
	if w.stream.isIntercepted() || result.Err != nil || w.decision.isOld(w.stream.config, now) {
		if u, isDone := w.passResult(ctx, result); isDone {
			return u
		}
	}
	u, err := w.sharedUpdate(result)
	if err != nil {
		return w.failResult(err, result.HasNext)
	}
	w.failures = 0
	if result.HasNext {
		w.request = result.Next
	}
	return w.ifNew(u)
}

// passResult passes a result through the route, as if the client had made the call now. isDone is false if the client gets the same
// reply as all other readers.
func (w *watch) passResult(ctx context.Context, result *dispatch.Update) (u *update, isDone bool) {
	ctx, cancel := context.WithTimeout(ctx, routeTimeout)
	defer cancel()
	isSamePrincipal := true
	charge := w.stream.client.NewCharge()
	defer charge.Release()
	p := w.pass(ctx, &charge, func(ctx context.Context, _ string, _ proto.Message, stream connect.ServerStream) error {
		isSamePrincipal = dispatch.Principal(ctx) == w.principal
		switch {
		case !isSamePrincipal:
		case result.Err != nil:
			return publicError(result.Err)
		case w.stream.isIntercepted():
			return stream.Send(protocopy.Clone(result.Reply))
		}
		return nil
	})
	switch {
	case !p.isAccepted:
		return w.fail(p.err), true
	case !isSamePrincipal:
		w.stop() // the result is for somebody else
		return nil, true
	case result.IsRestart:
		return w.restart(result.Err), true
	case result.Err == nil && !w.stream.isIntercepted():
		return nil, false
	}
	lives := w.reader.Lives()
	next, isPage := w.nextOf(result.Reply)
	if p.err != nil || !p.hasReply {
		return w.failResult(cmp.Or(p.err, refuse(connect.CodeInternal, "an interceptor has sent no reply and no error")), isPage), true
	}
	w.failures = 0
	if isPage {
		w.stop()
	}
	return w.ifNew(w.replyUpdate(p.reply, next, isPage, lives)), true
}

// restart takes the watch back to its first request, and returns the update that tells so. No interceptor can hide that.
func (w *watch) restart(reason error) *update {
	w.stop()
	e, _ := forClient(publicError(reason), w.stream.config.noCallStatus)
	detail, _ := connectproto.NewErrorDetail(new(watchv1.LogRestarted)) // it has no fields
	return w.ifNew(w.stream.format.errorUpdate(e.WithDetail(detail), tag{}, false))
}

// failResult returns the update for an error that takes the place of a result. A log must not go on without one of its pages.
func (w *watch) failResult(err error, isPage bool) *update {
	if isPage {
		return w.fail(err)
	}
	return w.ifNew(w.stream.format.errorUpdate(ownError(err), w.tag, false))
}

// nextOf returns the next request of a reply, and whether it differs from the request that the client's tag stands for.
func (w *watch) nextOf(reply proto.Message) (next string, isPage bool) {
	desc := w.target.Descriptor()
	number := dispatch.NextField(desc.Input(), desc.Output())
	if reply == nil || number == 0 {
		return "", false
	}
	m := reply.ProtoReflect()
	field := m.Descriptor().Fields().ByNumber(number)
	if !m.Has(field) {
		return "", false
	}
	encoded, _ := encodeBinary(m.Get(field).Message().Interface()) // the feed has encoded the whole reply
	next = string(encoded)
	return next, next != w.request && (!w.tag.isAdvanced || next != w.tag.next)
}

// form tells apart the updates that the readers of a feed get for one result.
type form struct {
	format               format
	isBinary, isAdvanced bool
	lives                dispatch.Lives
}

// sharedUpdate returns the update for a reply that no interceptor changes. Only the first reader with each form encodes it.
func (w *watch) sharedUpdate(result *dispatch.Update) (*update, error) {
	f := form{w.stream.format, w.isBinary, w.tag.isAdvanced, w.reader.Lives()}
	known, ok := result.Forms.Load(f)
	if !ok {
		known, _ = result.Forms.LoadOrStore(f, new(sharedForm))
	}
	shared := known.(*sharedForm)
	shared.once.Do(func() {
		reply, err := w.encodeReply(context.Background(), result.Reply)
		shared.err = err
		if err == nil {
			shared.update = w.replyUpdate(reply, result.Next, result.HasNext && result.Next != w.request, f.lives)
		}
	})
	return shared.update, shared.err
}
