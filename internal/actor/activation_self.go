package actor

import (
	"context"
	"log/slog"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// Self gives an actor access to its own identity and ownership.
type Self struct {
	kind  *rpc.Kind
	key   string
	owner owner
}

// owner is the activation of an actor.
type owner interface {
	epoch() uint64
	logger() *slog.Logger
	logsKeys() bool
	passivate()
	delete(ctx context.Context) *rpc.Failure
}

// NewSelf returns a Self for tests of handlers that run without an activation. Its Epoch is 0. Passivate and
// Delete do nothing.
func NewSelf(logger *slog.Logger, kind, key string) *Self {
	return &Self{kind: &rpc.Kind{Name: kind}, key: key, owner: noActivation{logger}}
}

// noActivation is the owner in tests of handlers.
type noActivation struct{ log *slog.Logger }

func (noActivation) epoch() uint64                       { return 0 }
func (n noActivation) logger() *slog.Logger              { return n.log }
func (noActivation) logsKeys() bool                      { return false }
func (noActivation) passivate()                          {}
func (noActivation) delete(context.Context) *rpc.Failure { return nil }

// Kind returns the full name of the actor's service.
func (s *Self) Kind() string { return s.kind.Name }

// Key returns the actor's key.
func (s *Self) Key() string { return s.key }

// Epoch returns the number of the present ownership of the actor's shard. It rises whenever the
// shard gets another owner. Other systems can use it as a fencing token.
func (s *Self) Epoch() uint64 { return s.owner.epoch() }

// Logger returns the node's logger with the actor's kind. It contains the key only if the node logs
// at debug level or is told to log keys, because keys can be personal data.
func (s *Self) Logger() *slog.Logger {
	logger := s.owner.logger()
	if s.owner.logsKeys() {
		return logger.With("kind", s.kind.Name, "key", s.key)
	}
	return logger.With("kind", s.kind.Name, slog.Any("key", debugOnly{logger, s.key}))
}

// Passivate makes the actor leave memory after the present turn and the queued calls.
func (s *Self) Passivate() { s.owner.passivate() }

// Delete makes the commit of the turn delete the actor. ctx must be the context of the turn's handler.
func (s *Self) Delete(ctx context.Context) error {
	return s.owner.delete(ctx).Err()
}

// debugOnly is a log value that is visible only at debug level.
type debugOnly struct {
	logger *slog.Logger
	value  string
}

// LogValue implements slog.LogValuer.
func (d debugOnly) LogValue() slog.Value {
	if d.logger.Enabled(context.Background(), slog.LevelDebug) {
		return slog.StringValue(d.value)
	}
	return slog.StringValue("-")
}
