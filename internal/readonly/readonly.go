// Package readonly marks the context with which a reader opens a store. It depends on no store, so readers link none that they do not use.
package readonly

import "context"

type key struct{}

// With returns a context that opens a store only for reading. Such a store creates and migrates nothing.
func With(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// Is reports whether a context is from With.
func Is(ctx context.Context) bool { return ctx.Value(key{}) != nil }
