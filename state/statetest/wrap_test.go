package statetest_test

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

var errAway = errors.New("away")

func TestWrapConforms(t *testing.T) {
	hooks := statetest.Hooks{
		Before: func(context.Context, statetest.Call) error { return nil },
		Around: func(ctx context.Context, _ statetest.Call, next func(context.Context) error) error { return next(ctx) },
	}
	statetest.Run(t, func(testing.TB) state.Store { return statetest.Wrap(memstate.New(), hooks) })
}

// requests calls each method of a store or a moment that takes a context and can fail, with zero arguments.
func requests(t *testing.T, of any, check func(method string, err error)) {
	for method, f := range reflect.ValueOf(of).Methods() {
		if f.Type().NumIn() == 0 || f.Type().In(0) != reflect.TypeFor[context.Context]() || f.Type().NumOut() == 0 {
			continue
		}
		args := []reflect.Value{reflect.ValueOf(t.Context())}
		for i := 1; i < f.Type().NumIn(); i++ {
			args = append(args, reflect.Zero(f.Type().In(i)))
		}
		if method.Name == "Seal" {
			args[1] = reflect.ValueOf(make([]state.Seal, 1))
		}
		results := f.Call(args)
		switch last := results[len(results)-1].Interface().(type) {
		case []error:
			check(method.Name, last[0])
		case error:
			check(method.Name, last)
		default:
			check(method.Name, nil)
		}
	}
}

// TestNoRequestEscapesAnOutage wraps a spread store, because that has all optional methods.
func TestNoRequestEscapesAnOutage(t *testing.T) {
	var last statetest.Method
	isAway := false
	before := func(_ context.Context, call statetest.Call) error {
		last = call.Method
		if isAway {
			return errAway
		}
		return nil
	}
	loseReply := func(ctx context.Context, call statetest.Call, next func(context.Context) error) error {
		err := next(ctx)
		if lost := before(ctx, call); lost != nil {
			return lost
		}
		return err
	}
	for _, hooks := range []statetest.Hooks{{Before: before}, {Around: loseReply}} {
		isAway = false
		store := statetest.Wrap(spread.New(memstate.New()), hooks)
		moment, err := store.OpenMoment(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer moment.Close()

		isAway = true
		var seen []string
		for _, of := range []any{store, moment} {
			requests(t, of, func(method string, err error) {
				seen = append(seen, method)
				if !errors.Is(err, errAway) || string(last) != method {
					t.Errorf("%s of %T returns %v, and the hook has seen %s", method, of, err, last)
				}
			})
		}
		if len(seen) < 20 {
			t.Errorf("only %v were called", seen)
		}
	}
}

// TestEachMethodHasAHook replaces one method at a time.
func TestEachMethodHasAHook(t *testing.T) {
	requests(t, statetest.Wrap(spread.New(memstate.New()), statetest.Hooks{}), func(method string, _ error) {
		var hooks statetest.Hooks
		hook := reflect.ValueOf(&hooks).Elem().FieldByName(method)
		if !hook.IsValid() {
			t.Fatalf("%s has no hook", method)
		}
		hook.Set(reflect.MakeFunc(hook.Type(), func([]reflect.Value) (results []reflect.Value) {
			for out := range hook.Type().Outs() {
				results = append(results, reflect.Zero(out))
			}
			results[len(results)-1] = reflect.ValueOf(&errAway).Elem()
			if method == "Seal" {
				results[0] = reflect.ValueOf([]error{errAway})
			}
			return results
		}))
		requests(t, statetest.Wrap(spread.New(memstate.New()), hooks), func(called string, err error) {
			if errors.Is(err, errAway) != (called == method) {
				t.Errorf("with a hook for %s, %s returns %v", method, called, err)
			}
		})
	})
}

func TestMomentPassesTheHookOfItsMethod(t *testing.T) {
	var versions []uint64
	store := statetest.Wrap(memstate.New(), statetest.Hooks{
		Load: func(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
			snapshot, err := next(ctx, a, f)
			versions = append(versions, snapshot.Version)
			return snapshot, err
		},
	})
	sealed := store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: first}})[0]
	moment, opened := store.OpenMoment(t.Context())
	committed := store.Commit(t.Context(), []state.Commit{{Actor: actor, Fence: first}})
	if err := errors.Join(sealed, opened, committed); err != nil {
		t.Fatal(err)
	}
	defer moment.Close()

	_, then := moment.Load(t.Context(), actor, first)
	_, now := store.Load(t.Context(), actor, first)
	if then != nil || now != nil || !slices.Equal(versions, []uint64{0, 1}) {
		t.Errorf("the hook has seen the versions %v: %v, %v", versions, then, now)
	}
}
