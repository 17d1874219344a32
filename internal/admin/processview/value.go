package processview

import (
	"bytes"
	"context"
	"encoding/json"
)

// MaxValueText is the maximum length of a shown value in bytes.
const MaxValueText = 2000

type hiddenKey struct{}

// WithHidden returns the context of an operator who may see the values of fields with debug_redact. Only such an operator sees the
// results of steps, because nothing tells from which fields a step has taken a string, a number or the key of a map.
func WithHidden(ctx context.Context) context.Context {
	return context.WithValue(ctx, hiddenKey{}, true)
}

// SeesHidden reports whether a context derives from a result of WithHidden.
func SeesHidden(ctx context.Context) bool { return ctx.Value(hiddenKey{}) != nil }

// Compact returns JSON without spaces, or nothing for other text.
func Compact(text []byte) []byte {
	var compact bytes.Buffer
	_ = json.Compact(&compact, text) // it stays empty after an error
	return compact.Bytes()
}
