package gateway

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/encoding/protowire"

	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file encodes the updates of watches, so that a stream only has to copy bytes.

// tag is all that a gateway must know to continue a watch. It tells only what the client has got, so it needs no signature: the next
// request passes the route like any other.
type tag struct {
	// hash is that of the result that the client does not need.
	hash [12]byte
	// next is the encoded request at which the client of a log is. isAdvanced is true if it replaces the client's first request.
	next       string
	isAdvanced bool
	// lives is encrypted, because it describes actors that the client may not know.
	lives string
}

// openLives returns the lives in the tag of the watch. Those that were changed, or are from another log or cluster, count as none.
func (w *watch) openLives() dispatch.Lives {
	plain, _ := w.cipher.Open(nil, nil, []byte(w.tag.lives), w.scope)
	return dispatch.Lives(plain)
}

// sealLives returns lives in the form for a tag.
func (w *watch) sealLives(lives dispatch.Lives) string {
	if lives == "" {
		return ""
	}
	if lives == w.openLives() {
		return w.tag.lives
	}
	return string(w.cipher.Seal(nil, nil, []byte(lives), w.scope))
}

// livesField is the field of the request in a tag that has the lives. Protobuf
// reserves this number, so no request declares it.
const livesField = 19_999

// cutLives divides the request in a tag.
func cutLives(encoded []byte) (request []byte, lives string) {
	for {
		number, kind, size := protowire.ConsumeField(encoded)
		if size < 0 {
			return append(request, encoded...), lives
		}
		if number == livesField && kind == protowire.BytesType {
			value, _ := protowire.ConsumeBytes(encoded[protowire.SizeTag(livesField):])
			lives = string(value)
		} else {
			request = append(request, encoded[:size]...)
		}
		encoded = encoded[size:]
	}
}

// originOf returns the beginning of all tags of a watch. With the tag of another watch, a log would silently begin in its middle.
func originOf(method, key, request string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q%q%s", method, key, request))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}

// String returns the text behind the origin. Clients keep both across updates of the gateways.
func (t tag) String() string {
	text := base64.RawURLEncoding.EncodeToString(t.hash[:])
	next := []byte(t.next)
	if t.lives != "" {
		next = protowire.AppendString(protowire.AppendTag(next, livesField, protowire.BytesType), t.lives)
	}
	if t.isAdvanced || t.lives != "" {
		text += "." + base64.RawURLEncoding.EncodeToString(next)
	}
	return text
}

func parseTag(origin, text string) (t tag, err error) {
	if text == "" {
		return t, nil
	}
	text, isOwn := strings.CutPrefix(text, origin)
	first, second, isAdvanced := strings.Cut(text, ".")
	hash, hashErr := base64.RawURLEncoding.DecodeString(first)
	next, nextErr := base64.RawURLEncoding.DecodeString(second)
	if !isOwn || hashErr != nil || nextErr != nil || len(hash) != len(t.hash) {
		return t, invalidTag()
	}
	next, lives := cutLives(next)
	return tag{hash: [12]byte(hash), next: string(next), isAdvanced: isAdvanced, lives: lives}, nil
}

func invalidTag() error {
	return refuse(connect.CodeInvalidArgument, "the tag or Last-Event-ID is not from a watch with this method, key and request: "+
		"send it unchanged, or send none")
}

// withHash returns the tag for another result of the same request.
func (t tag) withHash(result []byte) tag {
	sum := sha256.Sum256(result)
	copy(t.hash[:], sum[:])
	return t
}

// format is how a stream encodes updates.
type format uint8

const (
	formatEvents format = iota
	formatJSON
	formatBinary
	formatSocket
)

// update is a result for a client. It is immutable.
type update struct {
	tag     tag
	tagText string
	// encoded is a server-sent event from behind the origin of its ID, or a watchv1.Update without its index and its tag, or
	// the result of socketMembers.
	encoded []byte
	// refusal is set if the watch ends.
	refusal *connect.Error
}

// sharedForm is the update that all readers of a feed with one form get.
type sharedForm struct {
	once   sync.Once
	update *update
	err    error
}

// replyUpdate returns the update for an encoded reply. The tag of a page has the hash of an empty reply, so that the end of the log is
// left out after it, also in another stream.
func (w *watch) replyUpdate(reply []byte, next string, isPage bool, lives dispatch.Lives) *update {
	m := &watchv1.Update{Result: &watchv1.Update_Binary{Binary: reply}}
	empty := ""
	if !w.isBinary {
		m.Result = &watchv1.Update_Json{Json: string(reply)}
		empty = "{}"
	}
	if isPage {
		return w.stream.format.encode(m, tag{next: next, isAdvanced: true, lives: w.sealLives(lives)}.withHash([]byte(empty)))
	}
	t := w.tag.withHash(reply)
	t.lives = w.sealLives(lives)
	return w.stream.format.encode(m, t)
}

// errorUpdate returns the update for an error in the form for clients. before is the tag of the last update.
func (f format) errorUpdate(e *connect.Error, before tag, isLast bool) *update {
	m := &watchv1.Error{Code: e.Code().String(), Message: strings.ToValidUTF8(e.Message(), "\uFFFD")}
	for _, d := range e.Details() {
		m.Details = append(m.Details, &watchv1.ErrorDetail{Type: strings.ToValidUTF8(d.Type, "\uFFFD"), Value: d.Value})
	}
	content, _ := encodeBinary(m) // it has only valid texts
	// No reply begins with 0.
	u := f.encode(&watchv1.Update{Result: &watchv1.Update_Error{Error: m}, Last: isLast}, before.withHash(append([]byte{0}, content...)))
	if isLast {
		u.refusal = e
	}
	return u
}

// encode returns an update with its tag. That cannot fail, because m has only valid texts.
func (f format) encode(m *watchv1.Update, t tag) *update {
	u := &update{tag: t, tagText: t.String()}
	switch {
	case f == formatBinary:
		u.encoded, _ = encodeBinary(m)
	case f == formatJSON:
		u.encoded, _ = protojson.Marshal(m)
	case f == formatSocket:
		u.encoded = socketMembers(m)
	case m.GetError() != nil:
		data, _ := protojson.Marshal(m.GetError())
		u.encoded = fmt.Appendf(nil, "%s\nevent: failure\ndata: %s\n\n", u.tagText, data)
	default: // JSON has no line breaks
		u.encoded = fmt.Appendf(nil, "%s\ndata: %s\n\n", u.tagText, m.GetJson())
	}
	return u
}

// batch has the updates that a stream sends with one write. It is a heartbeat without any.
type batch struct {
	entries []entry
	size    int
}

// entry is an update for the watch with an index and an origin.
type entry struct {
	index  int
	origin string
	*update
}

// batchCodec writes a batch as a watchv1.WatchResponse.
type batchCodec struct{ connect.Codec }

// MarshalWrite implements connect.Codec.
func (c batchCodec) MarshalWrite(ctx context.Context, to io.Writer, m any) error {
	b, ok := m.(*batch)
	if !ok {
		return c.Codec.MarshalWrite(ctx, to, m)
	}
	var out []byte
	if buffer, ok := to.(interface{ AvailableBuffer() []byte }); ok {
		out = buffer.AvailableBuffer()
	}
	if c.Name() == connect.CodecNameProto {
		out = b.appendBinary(out)
	} else {
		out = b.appendJSON(out)
	}
	_, err := to.Write(out)
	return err
}

func (b *batch) appendBinary(out []byte) []byte {
	const updatesField, indexField, tagField = 1, 1, 5
	for _, e := range b.entries {
		tagSize := len(e.origin) + len(e.tagText)
		size := protowire.SizeTag(indexField) + protowire.SizeVarint(uint64(e.index)) + protowire.SizeTag(tagField) +
			protowire.SizeBytes(tagSize) + len(e.encoded)
		out = protowire.AppendVarint(protowire.AppendTag(out, updatesField, protowire.BytesType), uint64(size))
		out = protowire.AppendVarint(protowire.AppendTag(out, indexField, protowire.VarintType), uint64(e.index))
		out = protowire.AppendVarint(protowire.AppendTag(out, tagField, protowire.BytesType), uint64(tagSize))
		out = append(append(append(out, e.origin...), e.tagText...), e.encoded...)
	}
	return out
}

func (b *batch) appendJSON(out []byte) []byte {
	out = append(out, `{"updates":[`...)
	for i, e := range b.entries {
		if i > 0 {
			out = append(out, ',')
		}
		out = strconv.AppendInt(append(out, `{"index":`...), int64(e.index), 10)
		out = append(append(append(out, `,"tag":"`...), e.origin...), e.tagText...)
		out = append(append(out, `",`...), e.encoded[len("{"):]...) // it has at least its result
	}
	return append(out, "]}"...)
}
