package rpc

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/stepresult"
)

// This file answers errors.Is and errors.As with causes. Each answer is true, certainly false, or a doubt, which says what is missing.

// notStored is the end of the reason why a value is missing.
const notStored = "which could not be stored, because it is too large or has more than numbers, strings and times: give its other " +
	"fields the tag json:\"-\", or check inside the step, and resend the workflow"

// errCutCauses is the doubt about an error that may be among those that were left out.
var errCutCauses = errors.New("the answer may depend on wrapped errors that were not stored, because there were too many: " +
	"wrap fewer errors, or check inside the step, and resend the workflow")

// Find returns the index of the cause that errors.Is matches with target, or -1. The doubt is nil if the answer is certain.
func (causes Causes) Find(target error) (index int, doubt error) {
	isCommon := slices.Contains(commonErrors(), target)
	for i, c := range causes {
		if isCommon {
			if isSentinel(c, target) {
				return i, nil
			}
			continue
		}

		matches, unknown := isCause(c, target)
		if matches {
			return i, nil
		}
		doubt = cmp.Or(doubt, unknown)
	}
	if _, isOwn := target.(Carrier); isOwn { // no stored error is the same as one of the present run
		return -1, nil
	}
	return -1, doubt
}

// isSentinel reports whether a cause has the type and the text of target.
func isSentinel(c *statev1.Cause, target error) bool {
	return isNamed(reflect.TypeOf(target), nameOf(c)) && c.GetText() == causeText(target)
}

func isAnySentinel(c *statev1.Cause, targets []error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return isSentinel(c, target) })
}

// isCause reports whether errors.Is matches a cause with target. For false, it also considers the errors of its type that were left out.
func isCause(c *statev1.Cause, target error) (matches bool, doubt error) {
	t := reflect.TypeOf(target)
	isSameType := isNamed(t, nameOf(c))
	switch {
	case c.GetType() == "":
		return false, errCutCauses
	case isSameType:
		matches, doubt = isOfSameType(c, target)
	case lacksType(c) && c.GetOfOtherProgram():
		return false, nil
	case lacksType(c):
		if c.GetHasIs() || mayHaveMovedTo(t) || c.GetText() == causeText(target) {
			doubt = movedType(c)
		}
	case c.GetHasIs():
		matches, doubt = askIs(c, target)
	}

	if !matches && c.GetIsCut() && (isSameType || c.GetHasIs()) {
		doubt = errCutCauses
	}
	return matches, doubt
}

// isOfSameType reports whether a cause with the type of target also has its text and its value. A method Is of that type is asked, too.
func isOfSameType(c *statev1.Cause, target error) (matches bool, doubt error) {
	t := reflect.TypeOf(target)
	isEqual := t.Comparable() && c.GetText() == causeText(target)
	_, hasIs := target.(interface{ Is(error) bool })
	value, isDecoded := decodeCause(c, t)
	switch {
	case !isDecoded && (isEqual || !hasIs || !isRestored(t)):
		return isEqual, nil
	case !isDecoded:
		return false, needsIs(c)
	}

	flat := new(flattening).copyOf(target)
	fillHashes(value, flat)
	isEqual = isEqual && stepresult.Same(flat, value)
	if isEqual || !hasIs {
		return isEqual, nil
	}
	return callIs(c, value, target)
}

// askIs asks the method Is of a cause about a target of another type.
func askIs(c *statev1.Cause, target error) (matches bool, doubt error) {
	t := usableType(c)
	if t == nil {
		return false, needsIs(c)
	}
	value, isDecoded := decodeCause(c, t)
	if !isDecoded {
		return false, needsIs(c)
	}

	matches, doubt = callIs(c, value, target)
	switch {
	case matches:
	case hasHashes(value):
		doubt = hiddenString(t)
	case c.GetLacksErrors() && !hasUnwrap(value.Interface()): // so the errors in it are no causes either
		doubt = needsIs(c)
	}
	return matches, doubt
}

func hasUnwrap(err any) bool {
	switch err.(type) {
	case interface{ Unwrap() error }, interface{ Unwrap() []error }:
		return true
	}
	return false
}

// decodeCause returns the value of a cause. It returns false if there is none, or if the program has changed the type.
func decodeCause(c *statev1.Cause, t reflect.Type) (value reflect.Value, ok bool) {
	if len(c.GetValue()) == 0 {
		return value, false
	}
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	return value, err == nil
}

// callIs calls the method Is of the value of a cause.
func callIs(c *statev1.Cause, value reflect.Value, target error) (matches bool, doubt error) {
	defer func() {
		if recover() != nil && c.GetHasIs() { // the method may need an error that the value lacks
			doubt = needsIs(c)
		}
	}()
	return value.Interface().(interface{ Is(error) bool }).Is(target), nil
}

func needsIs(c *statev1.Cause) error {
	return fmt.Errorf("errors.Is needs the method Is of its %s, %s", nameOf(c), notStored)
}

func hiddenString(t reflect.Type) error {
	return fmt.Errorf("the check needs its %v, but a string in an unexported field was not stored, because it may be secret: "+
		"export that field, give it the tag json:\"-\", or check inside the step", t)
}

func movedType(c *statev1.Cause) error {
	return fmt.Errorf("it wraps a %s, and the program does not have that type any more, for example because it has moved: "+
		"define it under that package and name again, give the new package an alias, and resend the workflow", nameOf(c))
}

// Restore sets target to the first cause that errors.As finds for its type, and returns its index, or -1. The doubt is nil if the answer is
// certain.
func (causes Causes) Restore(target reflect.Value) (index int, doubt error) {
	t := target.Type()
	if !isRestored(t) || reflect.TypeFor[*connect.Error]().AssignableTo(t) { // the error has that one itself
		return -1, nil
	}

	for i, c := range causes {
		value, missing := restore(c, t)
		if missing != nil {
			return -1, missing
		}
		if value.IsValid() {
			target.Set(value)
			return i, nil
		}
	}

	for _, c := range causes {
		switch {
		case isOfEngine(t):
		case c.GetType() == "":
			return -1, errCutCauses
		case mayHaveMovedTo(t) && lacksType(c) && !c.GetOfOtherProgram():
			return -1, movedType(c)
		}
	}
	return -1, nil
}

// restore returns a cause as a value for the type t. The value is invalid if the cause has another type.
func restore(c *statev1.Cause, t reflect.Type) (value reflect.Value, doubt error) {
	name, methods := parseType(c.GetType())
	switch {
	case t.Kind() == reflect.Interface && len(methods) > 0 && mayImplement(methods, t):
		return restoreInterface(c, t)
	case !isNamed(t, name):
		return value, nil
	case len(c.GetValue()) == 0 || c.GetLacksErrors():
		return value, fmt.Errorf("errors.As asks for its %v, %s", t, notStored)
	}

	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if err != nil {
		return value, fmt.Errorf("it cannot be read as %v: %v: restore a type that fits, and resend the workflow", t, err)
	}
	if hasHashes(value) {
		return value, hiddenString(t)
	}
	return value, nil
}

// restoreInterface is restore for a cause that may have the interface t.
func restoreInterface(c *statev1.Cause, t reflect.Type) (value reflect.Value, doubt error) {
	for _, sentinel := range commonErrors() {
		switch {
		case !isSentinel(c, sentinel):
		case reflect.TypeOf(sentinel).Implements(t):
			return reflect.ValueOf(sentinel), nil
		default:
			return value, nil
		}
	}

	own := usableType(c)
	switch {
	case own != nil && own.Implements(t):
		return restore(c, own)
	case own != nil, lacksType(c) && c.GetOfOtherProgram():
		return value, nil
	case lacksType(c):
		return value, movedType(c)
	}
	return value, fmt.Errorf("errors.As asks for the interface %v, but the program cannot make a %s from its name: ask for that type, "+
		"or check inside the step, and resend the workflow", t, nameOf(c))
}
