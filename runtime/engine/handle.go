package engine

// This file has the types behind cajun.Node and cajun.Option. Through them, package extend reaches the engine without a public name.

// Handle is the underlying type of cajun.Node. It has no methods, so that a program sees none of the engine.
type Handle struct{ node *Node }

// HandleOf returns a handle of a node.
func HandleOf(n *Node) *Handle { return &Handle{n} }

// NodeOf returns the node of a handle.
func NodeOf(h *Handle) *Node { return h.node }

// Draft collects the options of one node.
type Draft struct {
	Config
	// Mistakes has the reasons why options were refused.
	Mistakes []error
}

// Option changes a Draft. Only OptionFunc implements it.
type Option interface{ apply(*Draft) }

// OptionFunc is a function as an Option.
type OptionFunc func(*Draft)

func (f OptionFunc) apply(d *Draft) { f(d) }

// Apply applies an option.
func Apply(o Option, d *Draft) { o.apply(d) }
