package operate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file shows one process as a timeline.

func newTimeline(g *globals) *cobra.Command {
	var most limit
	cmd := &cobra.Command{
		Use:   "show KIND/KEY [METHOD|ID]",
		Short: "Show a workflow's timeline and step results",
		Long: `Show the latest steps of a workflow (process) with their times, attempts, branches, child workflows
and results. With METHOD, show that method's first open workflow, or else its latest one.
Omit it if all workflows of the actor have the same method.

The request and the replies of child workflows omit fields with debug_redact. Other results might
be values of such fields, so they show only their size, unless you have the permission Hidden.
A workflow that has ended has only the codes of its errors and the sizes of such results. It keeps
its request and the latest replies.`,
		Example:           "  cajun processes show Order/17\n  cajun processes show Order/17 Fulfil",
		Args:              actorAndOptionalProcess,
		ValidArgsFunction: g.complete(suggestActors, suggestProcesses),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			reply, err := readTimeline(s, kind, key, args[1:], most)
			if err != nil {
				return err
			}
			if s.output == asJSON {
				return printJSON(s.out, reply)
			}
			return printTimeline(s, s.clockOf(kind, key), reply)
		}),
	}
	most.add(cmd)
	return cmd
}

func actorAndOptionalProcess(cmd *cobra.Command, args []string) error {
	if len(args) == 1 {
		return oneActor(cmd, args)
	}
	return actorAndPart(oneProcess)(cmd, args)
}

// processName returns the argument that names a process, or else the method of all processes of an actor.
func processName(args []string, actor string, all []*adminv1.Process) (string, error) {
	if len(args) > 0 {
		return args[0], nil
	}
	var methods []string
	for _, p := range all {
		methods = append(methods, p.GetMethod())
	}
	slices.Sort(methods)
	methods = slices.Compact(methods)

	switch len(methods) {
	case 0:
		return "", fmt.Errorf("%s has no workflows", actor)
	case 1:
		return methods[0], nil
	}
	return "", fmt.Errorf("%s has workflows of several methods: add one of %s", actor, human.Clean(strings.Join(methods, ", ")))
}

// readTimeline returns the process with the method or the ID in args, which may be empty.
func readTimeline(s *session, kind, key string, args []string, most limit) (*adminv1.GetProcessResponse, error) {
	actor, err := s.actor(kind, key)
	if actor == nil {
		return nil, cmp.Or(err, unknownActor(kind, key))
	}
	name, err := processName(args, actorName(kind, key), actor.GetProcesses())
	if err != nil {
		return nil, err
	}
	number, noNumber := strconv.ParseUint(name, 10, 64) // the actor lacks older processes
	shown := findProcess(actor.GetProcesses(), name)
	if shown == nil && noNumber != nil {
		return nil, fmt.Errorf("%s has no workflow %s: cajun processes lists them", actorName(kind, key), human.Clean(name))
	} else if shown != nil {
		number = shown.GetNumber()
	}
	return readSteps(s, &adminv1.GetProcessRequest{Kind: kind, Key: key, Number: number}, most)
}

// findProcess returns the first process with a method or an ID that is not over, or else the latest one, or nil.
func findProcess(all []*adminv1.Process, name string) (found *adminv1.Process) {
	for _, p := range all {
		if p.GetMethod() != name && fmt.Sprint(p.GetNumber()) != name {
			continue
		}
		found = p
		if p.GetEnded() == nil {
			break
		}
	}
	return found
}

// readSteps returns a process with its last steps.
func readSteps(s *session, request *adminv1.GetProcessRequest, most limit) (reply *adminv1.GetProcessResponse, err error) {
	omitted := uint32(0)
	steps, _, err := pages(most, func(uint32, string) ([]*adminv1.ProcessStep, string, error) {
		page, err := remote.Call(s.ctx, s.Client, s.GetProcess, request)
		p := page.GetProcess()
		isLast := p.GetEnded() != nil // it has no further steps
		if reply == nil {
			reply = page
		} else if isLast {
			return nil, "", err
		}
		slices.Reverse(p.GetSteps())
		omitted = p.GetOmittedSteps()
		request.StepsBefore = p.GetOmittedSteps()
		if isLast || omitted == 0 {
			return p.GetSteps(), "", err
		}
		return p.GetSteps(), fmt.Sprint(omitted), err
	})
	if err != nil {
		return nil, err
	}
	kept := min(len(steps), int(most))
	slices.Reverse(steps[:kept])
	reply.Process.Steps, reply.Process.OmittedSteps = steps[:kept], omitted+uint32(len(steps)-kept)
	return reply, nil
}

func printTimeline(s *session, c clock, reply *adminv1.GetProcessResponse) error {
	p := reply.GetProcess()
	fact := func(name, text string) {
		if text != "" {
			fmt.Fprintf(s.out, "%-11s%s\n", name+":", human.Clean(text))
		}
	}
	fact("Workflow", p.GetMethod()+" of "+actorName(p.GetKind(), p.GetKey()))
	fact("Version", fmt.Sprint(p.GetVersion()))
	fact("Began", c.age(p.GetStarted())+" ago")
	fact("Status", c.processStatus(p))
	if p.GetEnded() != nil && p.GetError() != "" {
		fact("Error", "only the code is kept; the message went to the workflow's caller, or else to the node's log")
	}
	if n := p.GetContinuations(); n > 0 {
		fact("Continued", plural(n, "time", "times"))
	}
	if parent := p.GetParent(); parent != nil {
		fact("Parent", fmt.Sprintf("%s %d, in its step %s", actorName(parent.GetKind(), parent.GetKey()), parent.GetNumber(), parent.GetStep()))
	} else if p.GetHasCaller() {
		fact("Reply", "for a caller")
	}
	fact("Request", valueText(reply.GetRequest()))
	if len(p.GetSteps()) == 0 {
		return nil
	}
	fmt.Fprintln(s.out)
	return c.timelineTable(p).Print(s.out, "")
}

// timelineTable has a line for each step. A step in a branch has the number of that before its name.
func (c clock) timelineTable(p *adminv1.Process) *human.Table {
	t := human.NewTable("STEP", "TYPE", "AFTER", "TOOK", "STATUS").WithReasons()
	if n := p.GetOmittedSteps(); n > 0 {
		t.Row(fmt.Sprintf("(%s)", plural(n, "earlier step", "earlier steps")), "", "", "", "")
	}
	for _, s := range p.GetSteps() {
		name := s.GetName()
		sort := ""
		took := ""
		status := c.stepStatus(p, s)
		if s.GetParent() != "" {
			name = fmt.Sprintf("%s[%d] %s", strings.Repeat("  ", int(min(s.GetDepth(), 10))), s.GetBranch(), name)
		}
		if s.GetType() != adminv1.ProcessStep_TYPE_UNSPECIFIED {
			sort = strings.ToLower(strings.TrimPrefix(s.GetType().String(), "TYPE_"))
		}
		if s.GetEnded() != nil {
			took = human.Duration(s.GetEnded().AsTime().Sub(s.GetBegan().AsTime()))
		}
		switch {
		case s.DecidingBranch != nil && s.GetType() == adminv1.ProcessStep_TYPE_ALL:
			status += fmt.Sprintf("; branch %d has failed", s.GetDecidingBranch())
		case s.DecidingBranch != nil:
			status += fmt.Sprintf("; branch %d was first", s.GetDecidingBranch())
		case s.GetResult() != nil:
			status += "; result: " + valueText(s.GetResult())
		}
		t.Row(name, sort, human.Duration(max(0, s.GetBegan().AsTime().Sub(p.GetStarted().AsTime()))), took, status)
	}
	return t
}

// valueText returns a request or a result, or nothing for nil.
func valueText(v *adminv1.ProcessValue) string {
	switch {
	case v == nil:
		return ""
	case v.GetJson() == "":
		return "(" + plural(v.GetSize(), "byte", "bytes") + ", not shown)"
	case v.GetIsCut():
		return v.GetJson() + "…"
	}
	return v.GetJson()
}
