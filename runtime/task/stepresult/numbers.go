package stepresult

import (
	"hash/crc32"
	"reflect"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// JSON does not say whether 250 is an integer or a float, so code that has changed from cents to euros would read it without an error. A step
// therefore stores which numbers the type of its result has.

// maxNumbers bounds the numbers that are stored for a result. The outermost ones come first.
const maxNumbers = 128

// Numbers are the integers and floats in the Go type of a result. They are never changed.
type Numbers struct {
	// stored is nil if there are none.
	stored *statev1.ResultNumbers
	byHash map[uint32]number
}

type number struct {
	path    string
	isFloat bool
}

// NumbersIn returns the numbers in a Go type. It leaves out those in interfaces, in structs that decode themselves, and in a message that is
// the whole result, because their encoding does not follow from the type or tells them apart.
func NumbersIn(t reflect.Type) *Numbers {
	n := &Numbers{byHash: make(map[uint32]number)}
	if isGenerated(t) {
		return n
	}

	var s structs
	parts := []*part{{of: t}}
	for i := 0; i < len(parts); i++ {
		p := parts[i]
		switch kind := p.of.Kind(); {
		case reflect.Int <= kind && kind <= reflect.Uintptr:
			n.add(number{path: p.path})
		case kind == reflect.Float32, kind == reflect.Float64:
			n.add(number{path: p.path, isFloat: true})
		case len(parts) >= maxParts, p.isRecursive():
		case kind != reflect.Struct:
			parts = append(parts, s.partsIn(p)...)
		case !readsItself(p.of):
			parts = append(parts, s.jsonPartsIn(p)...)
		}
	}
	return n
}

// jsonPartsIn is partsIn for a struct. As in JSON, an embedded struct adds nothing to the paths of its fields.
func (s *structs) jsonPartsIn(p *part) (inner []*part) {
	for _, f := range s.fields(p.of) {
		if f.dropped || (f.hidden && isMessage(p.of)) {
			continue
		}
		declared := p.of.Field(f.index)
		path := p.path + "." + strings.ToLower(f.key)
		if isFlattened(declared) {
			path = p.path
		}
		inner = append(inner, &part{declared.Type, path, p})
	}
	return inner
}

func isFlattened(f reflect.StructField) bool {
	t := f.Type
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return f.Anonymous && key == "" && t.Kind() == reflect.Struct
}

func (n *Numbers) add(found number) {
	hash := crc32.ChecksumIEEE([]byte(found.path)) // it is stored, so it must never change
	if _, isHidden := n.byHash[hash]; isHidden {
		return
	}
	n.byHash[hash] = found

	if n.stored == nil {
		n.stored = new(statev1.ResultNumbers)
	}
	switch {
	case len(n.byHash) > maxNumbers:
	case found.isFloat:
		n.stored.Floats = append(n.stored.Floats, hash)
	default:
		n.stored.Integers = append(n.stored.Integers, hash)
	}
}

// Stored returns what a step stores with its result, or nil. The caller must not modify it.
func (n *Numbers) Stored() *statev1.ResultNumbers { return n.stored }

// FindOther describes a stored number, and the other kind of number that would read it. Both are empty if there is none.
func (n *Numbers) FindOther(stored *statev1.ResultNumbers) (was, now string) {
	for _, hash := range stored.GetIntegers() {
		if own, ok := n.byHash[hash]; ok && own.isFloat {
			return "an integer" + own.place(), "a float"
		}
	}
	for _, hash := range stored.GetFloats() {
		if own, ok := n.byHash[hash]; ok && !own.isFloat {
			return "a float" + own.place(), "an integer"
		}
	}
	return "", ""
}

func (n number) place() string {
	if n.path == "" {
		return ""
	}
	return " at " + n.path
}
