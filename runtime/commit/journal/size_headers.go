package journal

import (
	"errors"
	"fmt"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// AboutHeaders returns the sentence that ends an error about the size of some messages, or "" if they have no headers. A handler does not
// see that it passes on those of its caller.
func AboutHeaders(messages ...*statev1.Message) string {
	sizes := make(map[string]int)
	total := 0
	largest := ""
	for _, m := range messages {
		for name, value := range m.GetHeaders() {
			sizes[name] += len(name) + len(value)
			total += len(name) + len(value)
			if sizes[name] > sizes[largest] || (sizes[name] == sizes[largest] && name < largest) {
				largest = name
			}
		}
	}
	if total == 0 {
		return ""
	}

	where := "the message"
	if len(messages) > 1 {
		where = fmt.Sprintf("%d messages and timers", len(messages))
	}
	return fmt.Sprintf(". Headers count too: they have %d bytes in %s, and %.64q has %d of them", total, where, largest, sizes[largest])
}

// withHeaders adds AboutHeaders to the error of a write with these changes that is too large. err may be nil.
func withHeaders(err error, changes []Change) error {
	e, ok := errors.AsType[*Error](err)
	if !ok || !errors.Is(err, state.ErrTooLarge) {
		return err
	}

	var messages []*statev1.Message
	for _, c := range changes {
		if m := c.row.GetMessage(); m != nil {
			messages = append(messages, m)
		}
	}
	e.Err = fmt.Errorf("%w%s", e.Err, AboutHeaders(messages...))
	return e
}
