package effect

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/protofile"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// This file hides the values in a stored effect whose fields have got debug_redact since it was written. A field that the program lacks
// may have been renamed, so its values are hidden, too. So are all values of a kind that cannot be described now.

// Kinds finds the kinds of the running program.
type Kinds func(ctx context.Context, name string) (*schema.Kind, error)

// HideRequest returns a result of Show for the request of a method, without the values that are hidden now.
func (kinds Kinds) HideRequest(ctx context.Context, kind, method, text string) string {
	if text == "" {
		return ""
	}
	k, err := kinds(ctx, kind)
	if err != nil {
		return difference.Hidden
	}
	m, ok := k.Method(method)
	if !ok {
		return difference.Hidden
	}
	return difference.NewStrictHider(nil, nil, k.Types()).HideMessage(text, m.Descriptor().Input())
}

// HideEffect returns a copy of the effect of a call of a kind, without the values that are hidden now. hash is the result that
// HashOfHidden had when the effect was written.
func (kinds Kinds) HideEffect(ctx context.Context, kind string, stored *effectv1.Effect, hash []byte) *effectv1.Effect {
	if stored == nil {
		return nil
	}
	now, isKnown := kinds.HashOfHidden(ctx, kind, stored)
	// An argument does not tell from which fields it is made, and the values that a search would need are not stored.
	hidesArguments := !isKnown || !bytes.Equal(now, hash)

	e := proto.CloneOf(stored)
	for _, a := range e.GetActors() {
		kinds.hideChanges(ctx, a)
		for _, t := range a.GetTasks() {
			if t.GetType() != effectv1.Task_TYPE_CANCEL_PROCESSES {
				t.Request = kinds.HideRequest(ctx, t.GetKind(), t.GetMethod(), t.GetRequest())
			}
			if hidesArguments {
				hideArguments(t)
			}
		}
	}
	e.Text = Text(e)
	return e
}

func (kinds Kinds) hideChanges(ctx context.Context, a *effectv1.Actor) {
	hider := difference.NewStrictHider(nil, nil, new(protoregistry.Types))
	if d, err := kinds.describe(ctx, a.GetKind()); err == nil {
		hider = difference.NewStrictHider(d.state, d.collections, d.kind.Types())
	}
	for _, c := range a.GetChanges() {
		texts := &historyv1.Change{Field: c.GetField()}
		if c.GetBefore() != "" {
			texts.Old = &c.Before
		}
		if c.GetAfter() != "" {
			texts.New = &c.After
		}
		hider.HideChange(texts)
		c.Field = texts.GetField()
	}
}

// hasArguments reports whether a task has texts that secrets.show has written.
func hasArguments(t *effectv1.Task) bool {
	return len(t.GetArguments()) > 0 || (t.GetType() == effectv1.Task_TYPE_CANCEL_PROCESSES && t.GetRequest() != "")
}

func hideArguments(t *effectv1.Task) {
	for i := range t.GetArguments() {
		t.Arguments[i] = difference.Hidden
	}
	if t.GetType() == effectv1.Task_TYPE_CANCEL_PROCESSES && t.GetRequest() != "" {
		t.Request = difference.Hidden
	}
}

// HashOfHidden identifies the hidden fields in the proto files of a called kind, and of the other kinds in its effect. It is nil without
// such fields, and for an effect without arguments. isKnown is false if a kind cannot be described now.
func (kinds Kinds) HashOfHidden(ctx context.Context, kind string, e *effectv1.Effect) (hash []byte, isKnown bool) {
	involved := map[string]bool{kind: true}
	isNeeded := false
	for _, a := range e.GetActors() {
		involved[a.GetKind()] = true
		for _, t := range a.GetTasks() {
			involved[t.GetKind()] = true
			isNeeded = isNeeded || hasArguments(t)
		}
	}
	delete(involved, "") // a statement has no receiver
	if !isNeeded {
		return nil, true
	}

	hidden := make(map[protoreflect.FullName]bool)
	for name := range involved {
		d, err := kinds.describe(ctx, name)
		if err != nil {
			return nil, false
		}
		for _, file := range protofile.WithImports(d.files()...) {
			addHidden(hidden, file.Messages())
		}
	}
	if len(hidden) == 0 {
		return nil, true
	}
	sum := sha256.Sum256(fmt.Append(nil, slices.Sorted(maps.Keys(hidden))))
	return sum[:], true
}

func addHidden(names map[protoreflect.FullName]bool, messages protoreflect.MessageDescriptors) {
	for i := range messages.Len() {
		for _, f := range column.AllFields(messages.Get(i)) {
			if column.IsHidden(f) {
				names[f.FullName()] = true
			}
		}
		addHidden(names, messages.Get(i).Messages())
	}
}

// describedKind is a kind with the messages of its data. state is nil if it has none.
type describedKind struct {
	kind        *schema.Kind
	state       protoreflect.MessageDescriptor
	collections []*rowspec.Spec
}

func (kinds Kinds) describe(ctx context.Context, name string) (d describedKind, err error) {
	d.kind, err = kinds(ctx, name)
	if err != nil || !d.kind.HasState() {
		return d, err
	}
	state, err := d.kind.State()
	if err != nil {
		return d, err
	}
	d.state = state.Descriptor()
	d.collections, err = d.kind.Collections()
	return d, err
}

func (d describedKind) files() []protoreflect.FileDescriptor {
	files := []protoreflect.FileDescriptor{d.kind.Descriptor().ParentFile()}
	if d.state != nil {
		files = append(files, d.state.ParentFile())
	}
	for _, c := range d.collections {
		files = append(files, c.Row.ParentFile())
		if c.Field != nil {
			files = append(files, c.Field.ParentFile())
		}
	}
	return files
}
