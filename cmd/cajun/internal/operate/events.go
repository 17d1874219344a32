package operate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newEvents(g *globals) *cobra.Command {
	var follow bool
	var last uint32
	cmd := &cobra.Command{
		Use:   "events",
		Short: "Show recent cluster events",
		Long: `Show recent cluster events: nodes joining and leaving, shard moves, panics, dead letters, and
operator actions. With -o json, each line is one event.`,
		Args: cobra.NoArgs,
		RunE: g.run(func(s *session, _ []string) error {
			if last > maxPage {
				return fmt.Errorf("--last can be at most %d", maxPage)
			}
			return printEvents(s, last, follow)
		}),
	}
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "stream new events")
	cmd.Flags().Uint32VarP(&last, "last", "n", 20, "`number` of past events to show")
	return cmd
}

// printEvents prints earlier events. With follow, it then prints new ones until the command is interrupted.
func printEvents(s *session, last uint32, follow bool) error {
	ctx := s.ctx
	if !follow {
		limited, cancel := s.Limit(ctx)
		defer cancel()
		ctx = limited
	}
	stream, err := s.WatchEvents(ctx, &adminv1.WatchEventsRequest{History: last, HistoryOnly: !follow})
	if err != nil {
		return s.Explain(err)
	}
	defer stream.Close()
	for {
		reply, err := stream.Receive()
		switch {
		case errors.Is(err, io.EOF) && follow:
			return errors.New("the node has ended the list of events, perhaps because it stops: call another node")
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return s.Explain(err)
		}
		if err := printEvent(s, reply.GetEvent()); err != nil {
			return err
		}
	}
}

func printEvent(s *session, e *adminv1.Event) error {
	if s.output == asJSON {
		text, err := encode(e)
		if err != nil {
			return err
		}
		var line bytes.Buffer
		if err := json.Compact(&line, text); err != nil {
			return err
		}
		_, err = fmt.Fprintln(s.out, human.PrintableJSON(line.String()))
		return err
	}
	name := strings.ToLower(strings.TrimPrefix(e.GetType().String(), "EVENT_TYPE_"))
	name = strings.Replace(name, "member_", "node_", 1)
	subject := ""
	switch {
	case e.GetType() == adminv1.EventType_EVENT_TYPE_SHARD_MOVED:
		subject = e.GetKind() + ": "
	case e.GetKind() != "":
		subject = actorName(e.GetKind(), e.GetKey()) + ": "
	}
	text := subject + e.GetText()
	if e.GetDetail() != "" {
		text += ": " + e.GetDetail()
	}
	_, err := fmt.Fprintf(s.out, "%s  %s  %-14s  %s\n", e.GetTime().AsTime().Local().Format(time.DateTime),
		human.Pad(human.Clean(e.GetNode()), 12), strings.ReplaceAll(name, "_", " "), human.Clean(text))
	return err
}
