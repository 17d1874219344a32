package table

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// position is a place between two rows of a collection, with a direction. It lies before key.
type position struct {
	key    string
	isDown bool
}

// span returns the keys that follow in the direction.
func (p position) span() state.Span {
	if p.isDown {
		return state.Span{To: p.key}
	}
	return state.Span{From: p.key, To: state.EndOfKeys}
}

// behind returns the position after a row was read.
func (p position) behind(key string) position {
	if p.isDown {
		return position{key, true}
	}
	return position{key: state.KeySpan(key).To}
}

// These end the key in a token.
const up, down = 'u', 'd'

// token returns the page token of a position. If the key has a hidden field, it is encrypted, and all tokens have one length.
func (c Collection) token(ctx context.Context, at position) (string, error) {
	raw := append([]byte(at.key), up)
	if at.isDown {
		raw[len(at.key)] = down
	}
	if c.hasHiddenKey() {
		aead, err := c.Cipher(ctx)
		if err != nil {
			return "", err
		}
		raw = aead.Seal(nil, nil, append(raw, make([]byte, max(0, len(state.EndOfKeys)+1-len(raw)))...), c.tokenScope())
	}
	return base64.RawURLEncoding.EncodeToString(raw), nil
}

func (c Collection) parseToken(ctx context.Context, token string) (position, error) {
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err == nil && c.hasHiddenKey() {
		aead, missing := c.Cipher(ctx)
		if missing != nil {
			return position{}, missing
		}
		raw, err = aead.Open(nil, nil, raw, c.tokenScope())
		raw = bytes.TrimRight(raw, "\x00")
	}
	last := len(raw) - 1
	if err != nil || last < 0 || last > len(state.EndOfKeys) || (raw[last] != up && raw[last] != down) {
		return position{}, rpc.Refuse(connect.CodeInvalidArgument, "the page token is not from this collection: begin without one").Err()
	}
	return position{string(raw[:last]), raw[last] == down}, nil
}

func (c Collection) hasHiddenKey() bool { return len(Searchable(c.Spec)) < len(c.Key) }

// tokenScope ties a token to its collection. In another one, whose keys the reader knows, it would reveal its key.
func (c Collection) tokenScope() []byte {
	return fmt.Appendf(nil, "page of %q %q %d", c.Actor.Shard.Kind, c.Actor.Key, c.Number)
}
