package operate

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file lets a process forget its latest steps.

func newRewind(g *globals) *cobra.Command {
	return consent.Require(&cobra.Command{
		Use:   "rewind KIND/KEY METHOD|ID STEP",
		Short: "Drop a workflow's steps from one on, and run it again",
		Long: `Drop a step of a workflow (process), and all steps that began after it. The workflow continues from
there with the deployed code, even if it has stopped or is a dead letter. The command first lists
the effects that may repeat.

No compensation runs for the dropped steps. Reverse the effects of Turns and Awaits yourself, and
those of Steps that the code will not reach again. Do not reverse a Step that runs again: it has the
same idempotency key, so the external service may return its earlier answer without a new effect.

A child that a dropped Await still waits for is cancelled, and runs its own compensations.

The command is refused if a compensation may have undone a step that would count as done, or if
the workflow goes on before you confirm.`,
		Example: "  cajun processes rewind Order/17 Fulfil charge",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 3 {
				return errors.New("name one actor, the method of its workflow and a step, such as Order/17 Fulfil charge: " +
					"cajun processes show lists the steps")
			}
			return oneActor(cmd, args[:1])
		},
		ValidArgsFunction: g.complete(suggestActors, suggestProcesses),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			number, name, _, err := openProcess(s, kind, key, args[1], hasBegun)
			if err != nil {
				return err
			}
			step := args[2]
			plan, err := remote.Call(s.ctx, s.Client, s.PlanRewind, &adminv1.PlanRewindRequest{Kind: kind, Key: key, Number: number, Step: step})
			if err != nil {
				return err
			}
			if err := printRewind(s, plan); err != nil {
				return err
			}

			question := consent.Text("Rewind the workflow %s of %s? No compensation will run for these steps.", name, actorName(kind, key))
			request := &adminv1.RewindProcessRequest{Kind: kind, Key: key, Number: number, Step: step, Plan: plan.GetPlan()}
			reply, err := change(s, question, s.RewindProcess, request)
			if err != nil {
				return err
			}
			if !reply.GetFound() {
				return fmt.Errorf("nothing was changed, because the workflow %s of %s has ended meanwhile", name, actorName(kind, key))
			}
			return s.print(reply, "The workflow %s of %s continues before the step %s.\n", name, actorName(kind, key), human.Clean(step))
		}),
	})
}

// printRewind lists the steps of a plan. With JSON, the list goes to the standard error, because the question needs it, too.
func printRewind(s *session, plan *adminv1.PlanRewindResponse) error {
	t := human.NewTable("STEP", "IF THE CODE COMES TO IT AGAIN").WithReasons()
	for _, step := range plan.GetSteps() {
		t.Row(step.GetName(), repeatedEffect(step))
	}

	var out io.Writer = s.out
	if s.output == asJSON {
		out = s.cmd.ErrOrStderr()
	}
	return t.Print(out, "")
}

// repeatedEffect tells what happens if a step runs again.
func repeatedEffect(s *adminv1.ProcessStep) string {
	switch s.GetType() {
	case adminv1.ProcessStep_TYPE_STEP:
		return "its effect may repeat, with the same idempotency key"
	case adminv1.ProcessStep_TYPE_TURN:
		if s.GetStatus() == adminv1.ProcessStep_STATUS_DONE {
			return "its changes and calls repeat"
		}
		return "it runs; it has changed nothing so far"
	case adminv1.ProcessStep_TYPE_CALL:
		if s.GetChild() != nil && s.GetEnded() == nil {
			return "it starts another child; the present one is cancelled now, and runs its compensations"
		}
		if s.GetChild() != nil {
			return "it starts another child, whose effects repeat with new idempotency keys"
		}
		return "it starts its child"
	case adminv1.ProcessStep_TYPE_FIRST, adminv1.ProcessStep_TYPE_ALL:
		return "its branches run again"
	}
	return "it waits again"
}
