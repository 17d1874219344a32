package script

import "fmt"

// Difference is the failure of a script whose code does not fit its log.
type Difference struct {
	// Stored describes what is stored, and Code what the code does in its place.
	Stored, Code string
	// IsOld is true if the steps have no log yet.
	IsOld bool
}

// Error implements error.
func (d *Difference) Error() string {
	if d.IsOld {
		return fmt.Sprintf("the workflow has stopped, because the steps of an earlier release cannot be converted: it has stored %s, but the "+
			"code %s. No step has run since. %s", d.Stored, d.Code, AdviceToConvert)
	}
	return fmt.Sprintf("the workflow has stopped, because its code differs from its stored steps: it has stored %s, but the code %s. "+
		"No step has run since. Deploy the earlier code, or put the change behind a new version. "+
		"If the code is unchanged, it is not deterministic, for example because it loops over a map", d.Stored, d.Code)
}

// AdviceToConvert says how a process goes on after a Difference with IsOld.
const AdviceToConvert = "Deploy code that has the stored steps under their names, with All in place of goroutines, and Compensate and " +
	`a last step in place of defer. Only if no effect is repeated or lost, as after sorting the keys of a map, use "cajun processes allow"`

// Misuse is the failure of a script whose code breaks a rule. The code has to be corrected.
type Misuse struct{ text string }

// Error implements error.
func (m *Misuse) Error() string { return m.text }

func misuse(format string, args ...any) error { return &Misuse{fmt.Sprintf(format, args...)} }

// CompensationError is the failure of a script in which a compensation has returned an error.
type CompensationError struct{ Err error }

// Error implements error.
func (e *CompensationError) Error() string { return "a compensation has failed: " + e.Err.Error() }

// DeferredStep returns the Misuse of a step in a deferred function.
func DeferredStep(name string) error {
	return misuse("the step %q is in a deferred function, so it cannot run after a cancellation or a panic: use Compensate, or call it "+
		"before the function returns", name)
}
