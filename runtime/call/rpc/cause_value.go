package rpc

import (
	"reflect"
	"strings"
	"time"

	"github.com/cajun-go/cajun/runtime/task/stepresult"
)

// This file has the values of causes. The program has not chosen to store them, and other goroutines may use what they refer to. So only
// flat ones are read: numbers, bools, strings, times, and structs of these. A string is stored only if the error shows it, in its text or in an
// exported field.

// hashMark begins a string that is stored as a hash.
const hashMark = "\x00"

// causeValue returns an encoded error or nil, and whether it lacks fields with other errors.
func causeValue(err error, shown string) (value []byte, lacksErrors bool) {
	if !isRestored(reflect.TypeOf(err)) {
		return nil, false
	}
	var f flattening
	flat := f.copyOf(err)
	if f.isDeep {
		return nil, false
	}
	eachString(flat, flat, true, func(s reflect.Value, text string, isExported bool) {
		if (!isExported && !strings.Contains(shown, text)) || strings.HasPrefix(text, hashMark) {
			s.SetString(hashMark + hashOf(text))
		}
	})
	value, _ = stepresult.EncodeValue(flat) // errors.Is and errors.As report it, if the code needs the value
	return value, f.lacksErrors
}

// flattening notes what a copy of an error lacks.
type flattening struct {
	// lacksErrors is true for fields with errors, and isDeep for any other part that is neither flat nor zero.
	lacksErrors, isDeep bool
}

// copyOf returns the flat parts of an error, in a value of its type.
func (f *flattening) copyOf(err error) reflect.Value {
	from := reflect.New(reflect.TypeOf(err)).Elem()
	to := reflect.New(reflect.TypeOf(err)).Elem()
	from.Set(reflect.ValueOf(err))
	if from.Kind() == reflect.Pointer && !from.IsNil() {
		to.Set(reflect.New(from.Type().Elem()))
		f.copy(from.Elem(), to.Elem())
	} else {
		f.copy(from, to)
	}
	return to
}

func (f *flattening) copy(from, to reflect.Value) {
	switch t := from.Type(); {
	case t.Kind() <= reflect.Complex128, t.Kind() == reflect.String, t == reflect.TypeFor[time.Time]():
		to.Set(from)
	case hasLock(t):
		f.isDeep = true
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			if t.Field(i).Tag.Get("json") != "-" {
				f.copy(fieldOf(from, i), fieldOf(to, i))
			}
		}
	case from.IsZero():
	case isError(t), t.Kind() == reflect.Slice && isError(t.Elem()):
		f.lacksErrors = true
	default:
		f.isDeep = true
	}
}

func isError(t reflect.Type) bool { return t.Implements(reflect.TypeFor[error]()) }

// hasLock reports whether t is a struct whose fields may change, because one of them is a lock or an atomic value.
func hasLock(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}
	for field := range t.Fields() {
		inner := field.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		if inner.PkgPath() == "sync" || inner.PkgPath() == "sync/atomic" {
			return true
		}
	}
	return false
}

// fieldOf returns a field of an addressable struct. It can be read and set, also if it is not exported.
func fieldOf(v reflect.Value, i int) reflect.Value {
	return reflect.NewAt(v.Field(i).Type(), v.Field(i).Addr().UnsafePointer()).Elem()
}

// eachString calls f for each string in a flat value, with the text at the same place of another one.
func eachString(v, other reflect.Value, isExported bool, f func(s reflect.Value, other string, isExported bool)) {
	switch {
	case v.Kind() == reflect.String:
		f(v, other.String(), isExported)
	case v.Kind() == reflect.Pointer && !v.IsNil() && !other.IsNil():
		eachString(v.Elem(), other.Elem(), isExported, f)
	case v.Kind() == reflect.Struct && v.Type() != reflect.TypeFor[time.Time]():
		for i := range v.NumField() {
			field := v.Type().Field(i)
			eachString(fieldOf(v, i), fieldOf(other, i), isExported && (field.IsExported() || field.Anonymous), f)
		}
	}
}

// fillHashes replaces the hashes in a stored value by the strings of a flat target, where they fit. The others differ from any string.
func fillHashes(value, target reflect.Value) {
	eachString(value, target, true, func(s reflect.Value, text string, _ bool) {
		if s.String() == hashMark+hashOf(text) {
			s.SetString(text)
		}
	})
}

// hasHashes reports whether a stored value has a hash in the place of a string.
func hasHashes(value reflect.Value) (has bool) {
	eachString(value, value, true, func(_ reflect.Value, text string, _ bool) { has = has || strings.HasPrefix(text, hashMark) })
	return has
}
