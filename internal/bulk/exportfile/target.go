package exportfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file checks the kinds of a file against those of the cluster that gets it.

// maxKinds limits the names of kinds in a file.
const maxKinds = 10_000

// target is a Target with its declaration, or the reason why there is none.
type target struct {
	Target
	*declared.Kind
	err error
}

// errMisread means that the declarations of a file and of its target do not fit.
var errMisread = errors.New("the cluster would read the file wrongly")

// method returns the method with a name, an alias, or a former name that the cluster remembers. It returns nil if there is none.
func (t *target) method(name string) protoreflect.MethodDescriptor {
	i := slices.IndexFunc(t.Methods, func(m declared.Method) bool { return m.Name == name })
	if i < 0 {
		i = slices.IndexFunc(t.Methods, func(m declared.Method) bool { return slices.Contains(m.Aliases, name) })
	}
	if identity := t.MethodIdentities[name]; i < 0 && identity != "" {
		i = slices.IndexFunc(t.Methods, func(m declared.Method) bool { return t.MethodIdentities[m.Name] == identity })
	}
	if i < 0 {
		return nil
	}
	return t.Service.Methods().ByName(protoreflect.Name(t.Methods[i].Name))
}

// pair is a kind in the file and in the target.
type pair struct {
	// from is nil if the file has no line for the kind.
	from *source
	*target
	// compared has the results of compare.
	compared map[declared.Part]error
}

// kinds has what a Reader knows about kinds, by the names in its file.
type kinds struct {
	ask     func(kind string) (Target, error)
	sources map[string]*source
	targets map[string]*target
	pairs   map[string]*pair
}

func (k *kinds) addSource(l *line) error {
	s, err := sourceIn(l)
	if err != nil {
		return err
	}
	for _, name := range append([]string{s.Identity}, s.Names...) {
		if other := k.sources[name]; (other != nil && other != s) || k.pairs[name] != nil {
			return fmt.Errorf("the kind %s is described twice, or after its first use", name)
		}
		k.sources[name] = s
	}
	if len(k.sources) > maxKinds {
		return fmt.Errorf("the file has more than %d names of kinds", maxKinds)
	}
	return nil
}

func (k *kinds) target(name string) *target {
	if k.targets[name] == nil {
		t := new(target)
		t.Target, t.err = k.ask(name)
		if t.err == nil {
			t.Kind, t.err = declared.Of(t.Service, t.Types)
		}
		if t.err == nil && t.Kind == nil {
			t.err = fmt.Errorf("%s is no kind of actors", name)
		}
		k.targets[name] = t
	}
	return k.targets[name]
}

// pair returns the kind with a name of the file. If the target lacks it, the pair has the error.
func (k *kinds) pair(name string) *pair {
	if k.pairs[name] != nil {
		return k.pairs[name]
	}
	if len(k.pairs) >= maxKinds {
		return &pair{target: &target{err: fmt.Errorf("the file has more than %d names of kinds", maxKinds)}}
	}
	p := &pair{from: k.sources[name], compared: make(map[declared.Part]error)}
	names := []string{name}
	if p.from != nil {
		names = []string{p.from.Name(), p.from.Identity}
	}
	p.target = k.target(names[0])
	if errors.Is(p.err, ErrNoKind) {
		p.target = k.target(names[len(names)-1])
	}
	k.pairs[name] = p
	return p
}

// name returns that of the kind for notes.
func (p *pair) name(inFile string) string {
	if p.err == nil {
		return string(p.Service.FullName())
	}
	return inFile
}

// message returns the type that a part has in the file, or nil.
func (p *pair) message(part declared.Part) protoreflect.MessageDescriptor {
	if p.from == nil {
		return nil
	}
	return p.from.messages[part]
}

// compare returns an error that wraps errMisread if the target would read a part wrongly.
func (p *pair) compare(part declared.Part, now protoreflect.MessageDescriptor) error {
	if p.message(part) == nil {
		return nil
	}
	err, isKnown := p.compared[part]
	if !isKnown {
		err = compare(p.from.Schemas[part], p.Target.Schemas[part], stateschema.Describe(now))
		p.compared[part] = err
	}
	return err
}

// compare applies the rules for the start of a node to the schemas of a part in a file. stored has those of the cluster, and may be empty.
func compare(written, stored []*statev1.StateSchema, now *statev1.StateSchema) error {
	if len(stored) > 0 {
		for _, name := range stored[len(stored)-1].GetGivenAway() {
			if !slices.Contains(written[len(written)-1].GetGivenAway(), name) {
				return fmt.Errorf("%w: the name has belonged to one method together with %s, and these are two now", errMisread, name)
			}
		}
	}

	// Deployments can make a change in several steps that is refused as one, such as giving the name of a field to a new one. The cluster
	// has compared all its schemas with each other, so it reads the file like its stored data.
	isNew := func(s *statev1.StateSchema) bool {
		return !slices.ContainsFunc(stored, func(known *statev1.StateSchema) bool { return stateschema.Covers(known, s) })
	}
	if !isNew(now) && !slices.ContainsFunc(written, isNew) {
		return nil
	}

	if problems := stateschema.Compare(now, written...); len(problems) > 0 {
		return fmt.Errorf("%w: %s", errMisread, problems[0])
	}
	return nil
}

// convert returns the value of a line for the target. from is its type in the file, and may be nil. So may to, and then m is nil.
func convert(text json.RawMessage, encoded []byte, from, to protoreflect.MessageDescriptor) (_ []byte, m protoreflect.Message, err error) {
	if text != nil {
		if encoded != nil || from == nil {
			return nil, nil, fmt.Errorf("the value has both JSON and base64, or the file has no schema for its JSON")
		}
		written := dynamicpb.NewMessage(from)
		if err := fromJSON(text, written); err != nil {
			return nil, nil, fmt.Errorf("the value is no %s: %w", from.FullName(), err)
		}
		encoded, err = encode(written)
		if err != nil {
			return nil, nil, err
		}
	}
	if to == nil {
		return encoded, nil, nil
	}
	m = dynamicpb.NewMessage(to)
	err = decode(encoded, m.Interface())
	if err == nil {
		err = stateschema.CheckValues(encoded, to)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the value is no %s of the cluster: %w", to.FullName(), err)
	}
	if text != nil { // the program does not store a default value that somebody has written into the file
		encoded, err = encode(m.Interface())
	}
	return encoded, m, err
}
