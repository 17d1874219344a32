//go:build !linux

package pgserver

// Start always returns ErrNone, because only Linux can end a child process with its parent.
func Start(string) (conn string, stop func(), err error) { return "", nil, ErrNone }

// Server does not exist on this system.
type Server struct{ Conn string }

// New always returns ErrNone.
func New(string) (*Server, error) { return nil, ErrNone }

// Start does nothing.
func (*Server) Start() error { return ErrNone }

// Kill does nothing.
func (*Server) Kill() {}

// Stop does nothing.
func (*Server) Stop() {}

// Binaries returns "".
func Binaries() string { return "" }
