//go:build !linux

package pgserver

// Start always returns ErrNone, because only Linux can end a child process with its parent.
func Start(string) (conn string, stop func(), err error) { return "", nil, ErrNone }

// Server does not exist on this system.
type Server struct{ Conn, Dir string }

// New always returns ErrNone.
func New(string) (*Server, error) { return nil, ErrNone }

// Start does nothing.
func (*Server) Start() error { return ErrNone }

// Kill does nothing.
func (*Server) Kill() {}

// Freeze does nothing.
func (*Server) Freeze() {}

// Thaw does nothing.
func (*Server) Thaw() {}

// Standby always returns ErrNone.
func (*Server) Standby() (*Server, error) { return nil, ErrNone }

// Follow always returns ErrNone.
func (*Server) Follow(*Server) error { return ErrNone }

// AwaitSynchronous always returns ErrNone.
func (*Server) AwaitSynchronous() error { return ErrNone }

// Promote always returns ErrNone.
func (*Server) Promote() error { return ErrNone }

// CancelWaits always returns ErrNone.
func (*Server) CancelWaits() (int, error) { return 0, ErrNone }

// Stop does nothing.
func (*Server) Stop() {}

// Binaries returns "".
func Binaries() string { return "" }
