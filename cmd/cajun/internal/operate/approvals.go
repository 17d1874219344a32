package operate

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newApprovals(g *globals) *cobra.Command {
	var most limit
	request := new(adminv1.ListApprovalsRequest)
	cmd := &cobra.Command{
		Use:   "approvals [ID]",
		Short: "List, approve or refuse agent calls that need human approval",
		Long: `List the agent calls that are waiting for an operator's approval, or show one with the changes
it would make. A pending call expires after 24 hours. Decisions are kept for 90 days.`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: g.complete(suggestApprovals),
		RunE: g.run(func(s *session, args []string) error {
			if len(args) == 0 {
				return printApprovals(s, request, most)
			}
			a, err := findApproval(s, args[0])
			if err != nil {
				return err
			}
			return printApproval(s, a, true)
		}),
	}
	most.add(cmd)
	cmd.Flags().BoolVar(&request.All, "all", false, "include decided and expired calls, newest first")
	cmd.AddCommand(newDecision(g, "approve", "Review a call's changes and commit exactly those"), newDecision(g, "refuse", "Refuse a call"))
	return cmd
}

func newDecision(g *globals, verb, short string) *cobra.Command {
	request := &adminv1.DecideApprovalRequest{Refuse: verb == "refuse"}
	cmd := &cobra.Command{
		Use: verb + " ID", Short: short, Args: cobra.ExactArgs(1), ValidArgsFunction: g.complete(suggestApprovals),
		RunE: g.run(func(s *session, args []string) error {
			request.Id = args[0]
			return decide(s, request)
		}),
	}
	cmd.Flags().StringVar(&request.Reason, "reason", "", "`text` to record with the decision; sent to the agent on refusal")
	return consent.Require(cmd)
}

// decide asks again if the changes are different after the question. With --yes, only the stored changes are approved.
func decide(s *session, request *adminv1.DecideApprovalRequest) error {
	a, err := findApproval(s, request.GetId())
	for err == nil {
		if a.GetStatus() != "waiting" {
			return fmt.Errorf("nothing was changed, because the call is already %s", a.GetStatus())
		}
		question := consent.Text("%s. Refuse this call?", describeCall(a))
		if !request.GetRefuse() {
			s.warn("%s", describeCall(a))
			if err := showEffect(s, a.GetEffect()); err != nil {
				return err
			}
			question, request.EffectId = consent.Text(storeExactly), a.GetEffect().GetId()
		}
		var reply *adminv1.DecideApprovalResponse
		reply, err = change(s, question, s.DecideApproval, request)
		if err != nil {
			break
		}
		a = reply.GetApproval()
		if a.GetStatus() != "waiting" {
			return printApproval(s, a, false)
		}
		s.warn("Nothing was stored, because the changes are different now.")
		if consent.IsGiven(s.cmd) {
			return fmt.Errorf("read the new changes with: cajun approvals %s", a.GetId())
		}
	}
	return err
}

func findApproval(s *session, id string) (*adminv1.Approval, error) {
	list, err := remote.Call(s.ctx, s.Client, s.ListApprovals, &adminv1.ListApprovalsRequest{Id: id})
	if err == nil && (id == "" || len(list.GetApprovals()) == 0) {
		err = fmt.Errorf("there is no approval %q: see cajun approvals --all", id)
	}
	if err != nil {
		return nil, err
	}
	return list.GetApprovals()[0], nil
}

func describeCall(a *adminv1.Approval) string {
	if a.GetKey() == "" {
		return human.Clean(a.GetKind() + " " + a.GetMethod() + " (its data are erased, or you may not see them)")
	}
	return human.Clean(fmt.Sprintf("%s calls %s %s %s", cmp.Or(a.GetPrincipal(), "An agent"), actorName(a.GetKind(), a.GetKey()), a.GetMethod(), a.GetRequest()))
}

func decision(a *adminv1.Approval) string {
	if a.GetOperator() == "" {
		return a.GetStatus()
	}
	return fmt.Sprintf("%s by %s, %s ago", a.GetStatus(), a.GetOperator(), age(a.GetDecided()))
}

func printApproval(s *session, a *adminv1.Approval, withCall bool) error {
	text := ""
	if withCall {
		text = describeCall(a) + "\n" + cleanLines(a.GetEffect().GetText())
	}
	return s.print(a, "%s%s\n", text, human.Clean(strings.TrimSpace("The call is "+decision(a)+". "+a.GetReason())))
}

func printApprovals(s *session, request *adminv1.ListApprovalsRequest, most limit) (err error) {
	list := new(adminv1.ListApprovalsResponse)
	list.Approvals, list.NextPageToken, err = pages(most, func(size uint32, token string) ([]*adminv1.Approval, string, error) {
		request.PageSize = size
		request.PageToken = token
		page, err := remote.Call(s.ctx, s.Client, s.ListApprovals, request)
		return page.GetApprovals(), page.GetNextPageToken(), err
	})
	if err != nil {
		return err
	}
	t := human.NewTable("ID", "AGE", "STATUS", "CALL")
	for _, a := range list.GetApprovals() {
		t.Row(a.GetId(), age(a.GetAsked()), decision(a), describeCall(a))
	}
	return printPage(s, list, t, most, "calls", "No call waits for an operator.")
}

func suggestApprovals(c *completion) {
	list, _ := remote.Call(c.ctx, c.Client, c.ListApprovals, &adminv1.ListApprovalsRequest{PageSize: suggestions})
	for _, a := range list.GetApprovals() {
		c.suggest(cobra.CompletionWithDesc(a.GetId(), describeCall(a)))
	}
}
