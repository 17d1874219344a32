package exportfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// This file reads the files of "cajun home export". They have no schemas, so their names must be those of the target. Their work lacks
// its headers and its rules for retries, so it is left out.

// isOld reports whether a line, which may be cut, is the first one of such a file.
func isOld(first []byte) bool {
	return regexp.MustCompile(`^\{"kind":"[\w.]+","key":"(?:[^"\\]|\\.)+","type":"actor"[,}]`).Match(bytes.TrimSpace(first))
}

func (r *Reader) readOldHeader(text []byte) error {
	var l homeclient.Line
	if err := parse(text, &l); err != nil {
		return err
	}
	p := r.kinds.pair(l.Kind)
	if p.err != nil || p.Home == "" {
		return cmp.Or(p.err, fmt.Errorf("the file has a home, and %s has no option home in the cluster", p.Identity))
	}
	r.header = Header{Selection: &adminv1.Selection{Option: p.Home, Name: state.HomeOf(l.Key)}, IsOld: true}
	r.selection = &adminv1.Selection{Option: p.Home, Name: state.HomeOf(l.Key)}
	r.isUnread = true
	r.noteLacks([]string{"an end mark, because it is from cajun home export"})
	return nil
}

func (r *Reader) readOld() error {
	text, err := r.nextLine()
	if err != nil {
		if err == io.EOF {
			r.endOldCollection()
		}
		return err
	}
	var l homeclient.Line
	if err := parse(text, &l); err != nil {
		return err
	}
	r.noteLacks(l.Hidden)
	switch {
	case l.Type == homeclient.ActorLine:
		return r.readOldActor(&l)
	case l.Kind != r.actor.kind || l.Key != r.actor.key:
		return errors.New("it does not follow the line of its actor: keep the lines of each actor together")
	case r.actor.isLeftOut:
	case l.Type == "hidden_rows":
		r.noteLacks([]string{"the collection " + l.Name})
	case slices.Contains([]string{"timer", "received", "queued", "sent", "dead_letter", "process", "step"}, l.Type):
		r.leaveOut(fmt.Sprintf("lines of the type %s, because cajun home export only describes stored work", l.Type))
	case l.Type != rowLine && l.Type != historyLine:
		return fmt.Errorf("the type %q is unknown", cut(l.Type))
	case l.Error != "":
		r.leaveOut("rows and entries of histories that the export could not read")
	default:
		return r.readOldRow(&l)
	}
	return nil
}

func (r *Reader) readOldActor(l *homeclient.Line) error {
	r.endOldCollection()
	if err := r.beginActor(r.kinds.pair(l.Kind), l.Kind, l.Key); err != nil {
		return err
	}
	var encoded []byte
	r.actor.isLeftOut = l.Error != "" || l.IsOnlyInMemory
	switch {
	case l.Error != "":
		r.leaveOut("actors whose state the export could not read, with all their lines")
		return nil
	case l.IsOnlyInMemory:
		return nil
	case l.Value != nil && r.actor.State == nil:
		return fmt.Errorf("the actor has a state, and %s has none in the cluster", r.actor.Identity)
	case l.Value != nil:
		m, err := r.oldValue(l, r.actor.State)
		if err == nil {
			encoded, err = encode(m.Interface())
		}
		if err != nil {
			return err
		}
		r.findOldKeys(m)
	}
	r.give(Item{Sort: Actor, State: encoded})
	return nil
}

func (r *Reader) oldValue(l *homeclient.Line, d protoreflect.MessageDescriptor) (protoreflect.Message, error) {
	m := dynamicpb.NewMessage(d)
	if err := (protojson.UnmarshalOptions{AllowPartial: true, Resolver: r.actor.Types}).Unmarshal(l.Value, m); err != nil {
		return nil, fmt.Errorf("the value is no %s of the cluster: %s", d.FullName(), strings.TrimSpace(err.Error()))
	}
	return m, nil
}

func (r *Reader) readOldRow(l *homeclient.Line) error {
	a := &r.actor
	i := slices.IndexFunc(a.Collections, func(s *rowspec.Spec) bool {
		return (s.Field == nil && l.Type == historyLine) || (s.Field != nil && l.Type == rowLine && s.Name == l.Name)
	})
	switch {
	case i < 0 && l.Type == historyLine:
		r.leaveOut("entries of histories, because their kind has no history in the cluster")
		return nil
	case i < 0:
		return fmt.Errorf("%s has no collection %s in the cluster", a.Identity, cut(l.Name))
	case lacksKey(a.Collections[i], l.Hidden):
		r.leaveOut(withoutKeys)
		return nil
	}
	spec := a.Collections[i]
	if spec.Number < a.collection {
		return errOrder
	}
	if spec.Number > a.collection {
		r.endOldCollection()
		a.collection = spec.Number
		a.row = ""
		a.last = 0
	}
	m, err := r.oldValue(l, spec.Row)
	if err != nil {
		return err
	}
	encoded, err := encode(m.Interface())
	if err != nil {
		return err
	}
	key := spec.KeyOf(m)
	a.last = max(a.last, spec.NumberIn(key))
	return r.giveDeclared(spec, key, encoded, m)
}

// endOldCollection gives the present collection, if any. Only its rows tell its last number.
func (r *Reader) endOldCollection() {
	if a := &r.actor; a.collection != 0 {
		r.give(Item{Sort: Collection, Collection: &statev1.ImportedCollection{Number: a.collection, Last: a.last}})
	}
}
