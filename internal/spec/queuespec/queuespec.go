// Package queuespec reads and checks the option queue, for the generator and for nodes.
package queuespec

import (
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// MaxAtOnce is the highest value of Options.AtOnce. Each change of an actor's state checks the waits of that many processes.
const MaxAtOnce = 256

// Options are the rules of a method's queue. Zero fields stand for the defaults in cajun/v1/options.proto.
type Options struct {
	// StrictOrder lets no element pass one that fails.
	StrictOrder bool
	// AtOnce is how many processes of the method an actor has at the same time.
	AtOnce int
	// At most Rate runs begin in each period of the length Per.
	Rate int
	Per  time.Duration
	// MaxLength is the number of elements from which the queue refuses further ones.
	MaxLength int
}

// Limits are what a handler sets for the queue of its actor. A field with 0 leaves the limit of the option.
type Limits struct {
	AtOnce, Rate int
	Per          time.Duration
}

// Check returns an error if the rules contradict each other or their method.
func (o *Options) Check(isProcess bool) error {
	switch {
	case o.AtOnce < 0 || o.AtOnce > MaxAtOnce:
		return fmt.Errorf("at_once %d is out of range: write 1 to %d, and use several actors for more", o.AtOnce, MaxAtOnce)
	case o.AtOnce > 1 && !isProcess:
		return errors.New("an actor runs one handler at a time, so at_once needs a process: add process: true, or remove at_once")
	case o.AtOnce > 1 && o.StrictOrder:
		return errors.New("processes that run at the same time pass each other: remove strict_order or at_once, and use one actor " +
			"for each sequence that has to stay in order")
	case o.Rate < 0 || o.Per < 0 || (o.Rate == 0) != (o.Per == 0):
		return errors.New("a rate needs a positive count and per: write, for example, rate: {count: 10, per: {seconds: 1}}")
	case o.MaxLength < 0:
		return fmt.Errorf("max_length %d is out of range: write a positive number, or leave it out for no limit", o.MaxLength)
	}
	return nil
}

// Of converts the option queue. It returns nil for nil.
func Of(q *cajunv1.Queue) *Options {
	if q == nil {
		return nil
	}
	return &Options{StrictOrder: q.GetStrictOrder(), AtOnce: int(int32(q.GetAtOnce())), Rate: int(int32(q.GetRate().GetCount())),
		Per: q.GetRate().GetPer().AsDuration(), MaxLength: int(int32(q.GetMaxLength()))}
}

// IsOneWay reports whether a method with these options has no reply. A process has one unless it returns google.protobuf.Empty.
func IsOneWay(d protoreflect.MethodDescriptor, m *cajunv1.Method) bool {
	if m.GetProcess() && !m.GetOneWay() {
		return d.Output().FullName() == "google.protobuf.Empty"
	}
	return m.GetOneWay() || m.GetQueue() != nil
}
