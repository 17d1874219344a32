package input

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/structpb"
)

// jsonWalk measures a message in JSON. It leaves all mistakes but those of the syntax to package protojson.
type jsonWalk struct {
	*meter
	data    []byte
	buffer  bytes.Buffer
	decoder jsontext.Decoder
}

var jsonWalks = sync.Pool{New: func() any { return new(jsonWalk) }}

// walkJSON calls f at the start of data.
func (m *meter) walkJSON(data []byte, f func(*jsonWalk) error) error {
	w := jsonWalks.Get().(*jsonWalk)
	w.reset(m, data)
	err := f(w)
	w.reset(nil, nil)
	jsonWalks.Put(w)

	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

func (w *jsonWalk) reset(m *meter, data []byte) {
	w.meter = m
	w.data = data
	w.buffer = *bytes.NewBuffer(data) // the decoder does not copy from this type
	w.decoder.Reset(&w.buffer, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
}

// json measures a message in ProtoJSON.
func (m *meter) json(data []byte, d protoreflect.MessageDescriptor, depth int) error {
	return m.walkJSON(data, func(w *jsonWalk) error { return w.message(d, depth) })
}

func (w *jsonWalk) message(d protoreflect.MessageDescriptor, depth int) error {
	switch d.FullName() {
	case valueName, structName, listName:
		return w.untyped(depth)
	}
	if w.decoder.PeekKind() == jsontext.KindNull {
		return w.decoder.SkipValue()
	}

	depth, err := w.enter(d, depth)
	if err != nil {
		return err
	}
	switch kind := w.decoder.PeekKind(); {
	case kind == jsontext.KindString && d.FullName() == fieldMaskName:
		return w.fieldMask()
	case kind != jsontext.KindBeginObject:
		return w.decoder.SkipValue()
	case d.FullName() == anyName:
		return w.any(depth)
	}
	return w.members(func(name jsontext.Token) error { return w.field(w.fieldByName(d, name.String()), depth) })
}

// field measures the value of a member. f is nil if the field is unknown.
func (w *jsonWalk) field(f protoreflect.FieldDescriptor, depth int) error {
	switch kind := w.decoder.PeekKind(); {
	case f == nil:
		return w.decoder.SkipValue()
	case f.IsList() && kind == jsontext.KindBeginArray:
		return w.elements(func() error { return w.single(f, depth) })
	case f.IsMap() && kind == jsontext.KindBeginObject:
		w.sum += w.table
		return w.members(func(jsontext.Token) error {
			w.sum += w.entry
			return w.single(f.MapValue(), depth)
		})
	case f.IsList(), f.IsMap():
		return w.decoder.SkipValue()
	}
	return w.single(f, depth)
}

// single measures one value of a field.
func (w *jsonWalk) single(f protoreflect.FieldDescriptor, depth int) error {
	if err := w.add(w.priceOf(f)); err != nil {
		return err
	}
	if d := f.Message(); d != nil {
		return w.message(d, depth)
	}
	return w.decoder.SkipValue()
}

// untyped measures any JSON as a google.protobuf.Value.
func (w *jsonWalk) untyped(depth int) error {
	if err := w.add(w.prices.message + w.prices.field + 2*w.value); err != nil {
		return err
	}
	kind := w.decoder.PeekKind()
	if kind != jsontext.KindBeginObject && kind != jsontext.KindBeginArray {
		return w.decoder.SkipValue()
	}

	depth, err := w.enter((*structpb.Struct)(nil).ProtoReflect().Descriptor(), depth)
	if err != nil {
		return err
	}
	if kind == jsontext.KindBeginArray {
		return w.elements(func() error { return w.untyped(depth) })
	}
	w.sum += w.table
	return w.members(func(jsontext.Token) error {
		w.sum += w.entry
		return w.untyped(depth)
	})
}

func (w *jsonWalk) fieldMask() error {
	paths, err := w.decoder.ReadToken()
	if err != nil {
		return err
	}
	return w.add(int64(1+strings.Count(paths.String(), ",")) * w.value)
}

// any measures a google.protobuf.Any. Its type can be the last member, so that takes two passes.
func (w *jsonWalk) any(depth int) error {
	start := w.decoder.InputOffset()
	url := ""
	err := w.members(func(name jsontext.Token) error {
		if name.String() != "@type" || w.decoder.PeekKind() != jsontext.KindString {
			return w.decoder.SkipValue()
		}
		value, err := w.decoder.ReadToken()
		if err == nil {
			url = value.String()
		}
		return err
	})
	if err != nil || url == "" {
		return err
	}

	t, err := w.types.FindMessageByURL(url)
	if err != nil {
		return fmt.Errorf("unable to resolve %.200q: %w", url, err) // each further type could take another search
	}
	object := w.data[start:w.decoder.InputOffset()]
	object = object[bytes.IndexByte(object, '{'):]
	if !hasOwnForm(t.Descriptor()) {
		return w.json(object, t.Descriptor(), depth)
	}
	return w.walkJSON(object, func(inner *jsonWalk) error {
		return inner.members(func(name jsontext.Token) error {
			if name.String() != "value" {
				return inner.decoder.SkipValue()
			}
			return inner.message(t.Descriptor(), depth)
		})
	})
}

// hasOwnForm reports whether a message is in the member "value" of an Any, and can be larger or deeper than its text.
func hasOwnForm(d protoreflect.MessageDescriptor) bool {
	switch d.FullName() {
	case anyName, valueName, structName, listName, fieldMaskName:
		return true
	}
	return false
}

// members calls f before each value of an object. The name is valid until f reads.
func (w *jsonWalk) members(f func(name jsontext.Token) error) error {
	return w.container(jsontext.KindEndObject, func() error {
		name, err := w.decoder.ReadToken()
		if err != nil {
			return err
		}
		return f(name)
	})
}

// elements calls f before each value of an array.
func (w *jsonWalk) elements(f func() error) error { return w.container(jsontext.KindEndArray, f) }

func (w *jsonWalk) container(end jsontext.Kind, f func() error) error {
	if _, err := w.decoder.ReadToken(); err != nil {
		return err
	}
	for w.decoder.PeekKind() != end {
		if err := f(); err != nil {
			return err
		}
	}
	_, err := w.decoder.ReadToken()
	return err
}

// fieldByName returns a field or an extension, or nil.
func (w *jsonWalk) fieldByName(d protoreflect.MessageDescriptor, name string) protoreflect.FieldDescriptor {
	if isExtension := strings.HasPrefix(name, "[") && strings.HasSuffix(name, "]"); isExtension {
		x, err := w.types.FindExtensionByName(protoreflect.FullName(name[1 : len(name)-1]))
		if err != nil {
			return nil
		}
		w.sum += w.table // a message keeps its extensions in a map
		return x.TypeDescriptor()
	}
	if f := d.Fields().ByJSONName(name); f != nil {
		return f
	}
	return d.Fields().ByTextName(name)
}
