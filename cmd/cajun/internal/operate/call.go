package operate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
)

func newCall(g *globals) *cobra.Command {
	var onlyShows, watches bool
	cmd := &cobra.Command{
		Use:   "call KIND/KEY [METHOD [JSON]]",
		Short: "Call an actor method, with a dry run before it commits",
		Long: `Dry-run a method, show what it would change, ask for confirmation, and commit exactly those
changes. If the changes differ by then, the command asks again. The dry run executes the handler,
so side effects outside actors still happen.

Without METHOD, list the methods. Without JSON, print a request template. If JSON is -, read the
request from standard input.

With --watch, run a live query: print the result of a read-only method, and again whenever it
changes. A log is followed page by page. With -o json, each line has a "reply" or "error" field.`,
		Example: `  cajun call Account/alice Pay '{"to":"bob","cents":100}'
  cajun call Account/alice Pay '{"to":"bob","cents":100}' --preview
  cajun call Account/alice Statement {} --watch`,
		Args: func(cmd *cobra.Command, args []string) error {
			if err := cobra.RangeArgs(1, 3)(cmd, args); err != nil {
				return err
			}
			return oneActor(cmd, args[:1])
		},
		ValidArgsFunction: g.complete(suggestActors, suggestMethods, suggestRequest),
		RunE: g.run(func(s *session, args []string) error {
			request, err := prepareCall(s, args, watches)
			if request == nil {
				return err
			} else if watches {
				return watchCall(s, request)
			}
			request.AnyEffect = consent.IsGiven(s.cmd)
			return call(s, request, onlyShows)
		}),
	}
	consent.Require(cmd)
	cmd.Flags().BoolVar(&onlyShows, "preview", false, "dry run: show the changes without committing them")
	cmd.Flags().BoolVarP(&watches, "watch", "w", false, "live query: print each new result of a read-only method")
	cmd.MarkFlagsMutuallyExclusive("preview", "yes", "watch")
	return cmd
}

func listMethods(s *session, actor string) (kind, key string, list *adminv1.ListMethodsResponse, err error) {
	kind, key, err = fullActor(s, actor)
	if err == nil {
		list, err = remote.Call(s.ctx, s.Client, s.ListMethods, &adminv1.ListMethodsRequest{Kind: kind})
	}
	return kind, key, list, err
}

// indexOfMethod returns the position of the method with a name or an alias, or -1.
func indexOfMethod(list *adminv1.ListMethodsResponse, name string) int {
	return slices.IndexFunc(list.GetMethods(), func(m *adminv1.MethodDescription) bool {
		return m.GetName() == name || slices.Contains(m.GetAliases(), name)
	})
}

// prepareCall returns the request for the arguments. If they are incomplete, it prints what is missing, and returns nil.
func prepareCall(s *session, args []string, watches bool) (*adminv1.CallActorRequest, error) {
	kind, key, list, err := listMethods(s, args[0])
	if err != nil {
		return nil, err
	}
	t := human.NewTable("METHOD", "REQUEST", "DESCRIPTION")
	names := []string{}
	for _, m := range list.GetMethods() {
		t.Row(m.GetName(), m.GetRequestTemplate(), m.GetComment())
		names = append(names, m.GetName())
	}
	if len(args) == 1 && watches {
		return nil, fmt.Errorf("--watch needs a method: %s", watchAdvice(list))
	} else if len(args) == 1 && s.output == asJSON {
		return nil, printJSON(s.out, list)
	} else if len(args) == 1 {
		return nil, t.Print(s.out, "")
	}
	i := indexOfMethod(list, args[1])
	if i < 0 {
		return nil, fmt.Errorf("%s has no method %q: use %s", kind, args[1], strings.Join(names, ", "))
	}
	if watches && !list.GetMethods()[i].GetOnlyReads() {
		return nil, fmt.Errorf("nothing was called: %s may have side effects, and a live query would run it repeatedly: %s",
			args[1], watchAdvice(list))
	}
	request := &adminv1.CallActorRequest{Kind: kind, Key: key, Method: names[i]}
	switch template := list.GetMethods()[i].GetRequestTemplate(); {
	case len(args) == 2 && template != "{}":
		fmt.Fprintln(s.out, human.Clean(template))
		return nil, errors.New("nothing was called, because the request is missing: fill in this template, and add it in single quotes")
	case len(args) == 3 && args[2] == "-":
		text, err := io.ReadAll(io.LimitReader(s.cmd.InOrStdin(), maxRequest+1))
		request.RequestJson = strings.TrimPrefix(string(text), "\uFEFF")
		if err != nil || len(text) > maxRequest {
			return nil, cmp.Or(err, fmt.Errorf("nothing was called, because the request has more than %d KiB", maxRequest>>10))
		}
		if strings.TrimSpace(request.GetRequestJson()) == "" {
			return nil, errors.New("nothing was called, because standard input is empty: write {} for a request without fields")
		}
	case len(args) == 3:
		request.RequestJson = args[2]
	}
	return request, nil
}

// maxRequest is below what a console accepts.
const maxRequest = 512 << 10

// call shows the changes of a call and asks, until they are stored or refused.
func call(s *session, request *adminv1.CallActorRequest, onlyShows bool) error {
	for {
		reply, err := sendCall(s, request)
		if err != nil {
			return err
		}
		e := reply.GetEffect()
		if !reply.GetIsStored() && request.GetEffectId() != "" {
			s.warn("Nothing was committed, because the changes are different now, or the dry run is too old.")
		}
		if reply.GetIsStored() || onlyShows || (len(e.GetActors()) == 0 && !e.GetIsUnknown()) {
			return printCall(s, reply, request.GetEffectId() == "" || !reply.GetIsStored())
		}
		if err := showEffect(s, e); err != nil {
			return err
		}
		request.EffectId = e.GetId()
	}
}

// storeExactly is the question after showEffect.
const storeExactly = "Commit exactly these changes?"

// sendCall sends the request of a preview, or else of a change.
func sendCall(s *session, request *adminv1.CallActorRequest) (*adminv1.CallActorResponse, error) {
	if request.GetAnyEffect() || request.GetEffectId() != "" {
		return change(s, consent.Text(storeExactly), s.CallActor, request)
	}
	return remote.Call(s.ctx, s.Client, s.CallActor, request)
}

// showEffect shows changes. It returns an error if they cannot be approved.
func showEffect(s *session, e *effectv1.Effect) error {
	fmt.Fprint(s.cmd.ErrOrStderr(), cleanLines(e.GetText()))
	if e.GetId() == "" {
		return errors.New("nothing was changed, because these changes cannot be approved")
	}
	return nil
}

// cleanLines returns a text that a terminal may show, with a line break after each line.
func cleanLines(text string) string {
	var clean strings.Builder
	for line := range strings.Lines(text) {
		clean.WriteString(human.Clean(line) + "\n")
	}
	return clean.String()
}

func printCall(s *session, reply *adminv1.CallActorResponse, withEffect bool) error {
	text := ""
	if withEffect {
		text = reply.GetEffect().GetText()
	}
	var compact bytes.Buffer
	if json.Compact(&compact, []byte(reply.GetReplyJson())) == nil {
		text += "Reply: " + compact.String() + "\n"
	}
	if reply.GetIsStored() {
		text += "Committed.\n"
	}
	return s.print(reply, "%s", cleanLines(text))
}

func suggestMethods(c *completion) {
	_, _, list, _ := listMethods(c.session, c.args[0])
	for _, m := range list.GetMethods() {
		c.suggest(cobra.CompletionWithDesc(m.GetName(), human.Clean(m.GetComment())))
	}
}

// suggestRequest suggests a template of the request.
func suggestRequest(c *completion) {
	_, _, list, _ := listMethods(c.session, c.args[0])
	for _, m := range list.GetMethods() {
		if c.args[1] == m.GetName() && c.typed == "" {
			c.suggest(m.GetRequestTemplate())
		}
	}
}
