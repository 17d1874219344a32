package allfeatures

import (
	"context"
	"iter"
	"math/rand/v2"
	"reflect"
	"strings"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A promise is a sentence of the manual, after the name of its page.
type promise string

// A feature is a part of Cajun that a history can use.
type feature struct {
	// percent is the share of the histories that have it.
	percent int
	// promises lists what it checks. A long search fails if one of them was never checked.
	promises []promise
	// join adds its parts to a history, before the nodes start. It takes its settings from r.
	join func(w *history, r *rand.Rand)
}

// catalog has a method for each feature, which returns it. So a new feature needs only a file of its own.
type catalog struct{}

// features returns all features with their names, which are those of the methods in lower case.
func features() iter.Seq2[string, feature] {
	return func(yield func(string, feature) bool) {
		all := reflect.ValueOf(catalog{})
		for i := range all.NumMethod() {
			if !yield(strings.ToLower(all.Type().Method(i).Name), all.Method(i).Interface().(func() feature)()) {
				return
			}
		}
	}
}

// parts has what features add to a history, in the order in which the history uses it.
type parts struct {
	// setups prepare the metadata store before the nodes start.
	setups  []func(context.Context) error
	options []cajun.Option
	// kinds change the options of all kinds.
	kinds []func(*cajun.Kind)
	// constructors and activators run in the constructor and in OnActivate of each actor. passivator is nil, or OnPassivate of the desks.
	constructors []func(*actor)
	activators   []func(context.Context, *actor)
	passivator   func(context.Context, *actor) error
	// steps draw a step for a plan, or return nil if the draft has no room for it. See addStep.
	steps []func(draft) *step
	// operations are what clients do. See addOperation.
	operations []func(context.Context, *client)
	// breaks run in each client after half of its operations.
	breaks []func(*client)
	// readers run from the start until the checks are done.
	readers []func(context.Context, *client)
	// endings wait for work that may rest for long, right after the load.
	endings []func(context.Context)
	// repairs run when the work has ended, and may begin new work. waits run after its end, and inspections after them.
	repairs, waits, inspections []func(context.Context)
	// reasons report whether a feature explains the error of a request.
	reasons []func(*request) bool
	// checks run with the locked trace, after its transactions are known.
	checks []func()
}

// addStep adds a sort of steps. Each history multiplies the weight by a factor of its own, so that rare steps also meet each other.
func (w *history) addStep(weight int, draw func(draft) *step) {
	for range weight * faults.Pick(w.weights, 1, 1, 2, 6) {
		w.steps = append(w.steps, draw)
	}
}

// addOperation is addStep for clients.
func (w *history) addOperation(weight int, do func(context.Context, *client)) {
	for range weight * faults.Pick(w.weights, 1, 1, 2, 6) {
		w.operations = append(w.operations, do)
	}
}
