package member

import public "github.com/cajun-go/cajun/member"

// Programs use the names of this file, so they are declared and described in the public package.

type (
	Clock   = public.Clock
	Reading = public.Reading
)

const (
	DefaultTTL = public.DefaultTTL
	MinTTL     = public.MinTTL
)

var (
	ErrSuspended = public.ErrSuspended
	ErrLost      = public.ErrLost
)

// SystemClock returns the clock of this machine.
func SystemClock() Clock { return public.SystemClock() }
