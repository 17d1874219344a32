package statefield

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

type state = wrapperspb.StringValue

type base struct{ state *state }

type helper struct {
	*state
	owner *instance
}

type instance struct {
	base
	helper *helper
	backup *state
	loose  proto.Message
}

func TestCheck(t *testing.T) {
	embedded := func(s *state) *instance { return &instance{base: base{s}} }
	nested := func(s *state) *instance { return &instance{helper: &helper{state: s}} }
	both := func(s *state) *instance { return &instance{base: base{s}, helper: &helper{state: s}} }

	for name, c := range map[string]struct {
		construct func(*state) *instance
		change    func(*instance)
		want      string
	}{
		"embedded":        {embedded, func(a *instance) { a.state = new(state) }, "base.state"},
		"nil":             {embedded, func(a *instance) { a.state = nil }, "base.state"},
		"swap":            {embedded, func(a *instance) { a.backup, a.state = a.state, new(state) }, "base.state"},
		"backup":          {embedded, func(a *instance) { a.backup = proto.CloneOf(a.state) }, ""},
		"nested":          {nested, func(a *instance) { a.helper.state = new(state) }, "helper.state"},
		"new helper":      {nested, func(a *instance) { a.helper = &helper{state: a.helper.state, owner: a} }, ""},
		"only helper":     {nested, func(a *instance) { a.helper = nil }, "helper.state"},
		"one of two":      {both, func(a *instance) { a.helper.state = new(state) }, "helper.state"},
		"needless helper": {both, func(a *instance) { a.helper = nil }, ""},
		"interface":       {func(s *state) *instance { return &instance{loose: s} }, func(a *instance) { a.loose = new(state) }, "loose"},
		"never kept":      {func(*state) *instance { return new(instance) }, func(a *instance) { a.state = new(state) }, "base.state"},
	} {
		s := new(state)
		checker := NewChecker(s)
		a := c.construct(s)
		var holders Holders
		if got := checker.Check(a, s, &holders); got != "" {
			t.Errorf("%s: a new instance has replaced %s", name, got)
		}
		c.change(a)
		if got := checker.Check(a, s, &holders); got != c.want {
			t.Errorf("%s: the result is %q, want %q", name, got, c.want)
		}
	}
}

func TestNewInstances(t *testing.T) {
	s := new(state)
	for _, c := range []struct {
		instance any
		want     string
	}{
		{base{s}, ""},
		{base{proto.CloneOf(s)}, "state"},
		{new(struct{ copied state }), "copied"},
		{func() *state { return s }, ""},
	} {
		if got := NewChecker(s).Check(c.instance, s, new(Holders)); got != c.want {
			t.Errorf("%T: the result is %q, want %q", c.instance, got, c.want)
		}
	}
}

func TestCursorMovesInTree(t *testing.T) {
	root := new(structpb.Struct)
	a := &struct{ root, cursor *structpb.Struct }{root, root}
	checker := NewChecker(root)
	var holders Holders
	checker.Check(a, root, &holders)

	a.cursor = new(structpb.Struct)
	if got := checker.Check(a, root, &holders); got != "" {
		t.Errorf("%s counts as replaced", got)
	}
	a.root = a.cursor
	if checker.Check(a, root, &holders) == "" {
		t.Error("the replaced root is not reported")
	}
}
