package actor

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Self gives an actor access to its own identity and ownership.
type Self struct {
	key   string
	owner owner
}

// owner is the activation of an actor.
type owner interface {
	kindName() string
	contextOf(instance uint32) context.Context
	epoch() uint64
	logger() *slog.Logger
	logsKeys() bool
	passivate()
	delete(ctx context.Context) *rpc.Failure
}

// NewSelf returns a Self for tests of handlers that run without an activation. Its Epoch is 0, and its context ends with ctx. Passivate
// and Delete do nothing.
func NewSelf(ctx context.Context, logger *slog.Logger, kind, key string) Instance {
	return Instance{Self: &Self{key: key, owner: noActivation{kind, &instanceContext{Context: ctx}, logger}}}
}

// noActivation is the owner in tests of handlers.
type noActivation struct {
	kind string
	ctx  context.Context
	log  *slog.Logger
}

func (n noActivation) kindName() string                  { return n.kind }
func (n noActivation) contextOf(uint32) context.Context  { return n.ctx }
func (noActivation) epoch() uint64                       { return 0 }
func (n noActivation) logger() *slog.Logger              { return n.log }
func (noActivation) logsKeys() bool                      { return false }
func (noActivation) passivate()                          {}
func (noActivation) delete(context.Context) *rpc.Failure { return nil }

// Kind returns the full name of the actor's service.
func (s *Self) Kind() string { return s.owner.kindName() }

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
		return logger.With("kind", s.Kind(), "key", s.key)
	}
	return logger.With("kind", s.Kind(), slog.Any("key", debugOnly{logger, s.key}))
}

// Passivate makes the actor leave memory after the present turn and the queued calls.
// It does nothing for an abandoned instance.
func (s *Self) Passivate() {
	if s.Refusal() == nil {
		s.owner.passivate()
	}
}

// Delete makes the commit of the turn delete the actor. ctx must be the context of the turn's handler.
func (s *Self) Delete(ctx context.Context) error {
	if fail := s.Refusal(); fail != nil {
		return fail.Err()
	}
	return s.owner.delete(ctx).Err()
}

// Refusal returns the failure of all that an abandoned instance tries through its Self. It returns nil for other instances, and if s is nil.
func (s *Self) Refusal() *rpc.Failure {
	if s == nil {
		return nil
	}
	a, isActivation := s.owner.(*activation)
	if !isActivation || a.currentSelf() == s {
		return nil
	}

	return rpc.FailedPrecondition("nothing was done, because this Self or Pid belongs to an instance of %s that node %s has abandoned, "+
		"and a new instance has replaced it: return from the code that has exceeded its deadline", s.Kind(), a.shard.node.Node)
}

// currentSelf returns the Self that is valid. Only an abandonment replaces it, so other actors need no memory for a second one.
func (a *activation) currentSelf() *Self {
	if rare := a.rare.Load(); rare != nil {
		return cmp.Or(rare.self.Load(), &a.self)
	}
	return &a.self
}

// revokeSelf makes the Self of the present instance refuse everything. The next instance gets another one.
func (a *activation) revokeSelf() {
	next := a.self
	a.rareFields().self.Store(&next)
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
