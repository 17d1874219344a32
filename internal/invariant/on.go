//go:build race || cajun_invariants

package invariant

// Enabled reports whether this build checks the invariants.
const Enabled = true

// Value is a variable that only assertions need. Without [Enabled], it has no bytes, Get returns the zero value, and Set does nothing.
// Do not make it the last field of a struct, because Go pads an empty field there.
type Value[T any] struct{ value T }

// Get returns the value.
func (v *Value[T]) Get() T { return v.value }

// Set replaces the value.
func (v *Value[T]) Set(value T) { v.value = value }
