// Package extend gives the other packages of this module what programs must not have: the engine of a node, its config, and further
// protocols at a gateway.
package extend

import (
	"fmt"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/engine"
)

// Engine returns the engine of a node.
func Engine(n *cajun.Node) *engine.Node { return engine.NodeOf((*engine.Handle)(n)) }

// WithConfig lets f read and change what the options before it have set. If f returns an error, cajun.Start fails.
func WithConfig(f func(*engine.Config) error) cajun.Option {
	return engine.OptionFunc(func(d *engine.Draft) {
		if err := f(&d.Config); err != nil {
			d.Mistakes = append(d.Mistakes, fmt.Errorf("cajun: %w", err))
		}
	})
}

// WithHandlerReplay runs each handler of an actor with state twice, with a rollback in between. See cajuntest.WithUndo.
// Give all nodes the same value, because they share through it which attempts cannot be rolled back.
func WithHandlerReplay() cajun.Option {
	shared := new(actor.HandlerReplay)
	return engine.OptionFunc(func(d *engine.Draft) { d.HandlerReplay = shared })
}

// HostIfPossible applies the option host if the node has a state store and may host actors. Other nodes start without the actor type.
func HostIfPossible(host cajun.Option) cajun.Option {
	return engine.OptionFunc(func(d *engine.Draft) {
		before := len(d.Hosts)
		engine.Apply(host, d)
		for i := range d.Hosts[before:] {
			d.Hosts[before+i].IsOptional = true
		}
	})
}
