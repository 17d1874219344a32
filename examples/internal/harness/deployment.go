package harness

import (
	"context"
	"time"
)

// PreviousFlag is the name of the flag for Settings.Previous.
const PreviousFlag = "previous"

// IsMiddle reports whether a round of KillInRounds is the first one of the second half.
func (s Settings) IsMiddle(round int) bool { return round == s.Rounds()/2+1 }

// Deployment is the time of a rolling upgrade to version 2 of a workflow.
type Deployment struct{ From, To time.Time }

// Deploy does a rolling upgrade of nodes that have started with PreviousFlag.
func (g Group) Deploy(ctx context.Context) (Deployment, error) {
	Say("Deploying version 2 …")
	from := time.Now()
	for _, s := range g {
		if err := s.Replace(ctx, "-"+PreviousFlag+"=false"); err != nil {
			return Deployment{}, err
		}
	}
	return Deployment{From: from, To: time.Now()}, nil
}

// Fault describes what is wrong with the version of a workflow, or returns "". The workflow was started after the time asked, and had a
// step before the time seen. hasNewStep is true if it has run the step of version 2.
func (d Deployment) Fault(asked, seen time.Time, hasNewStep bool) string {
	switch {
	case hasNewStep && seen.Before(d.From):
		return "has the step of version 2, although it began before the deployment"
	case !hasNewStep && asked.After(d.To):
		return "lacks the step of version 2, although it began after the deployment"
	}
	return ""
}
