package operate

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newResume(g *globals) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume",
		Short: "Resume timers and async messages in a paused cluster",
		Long: `Resume timers and async messages in a cluster that was started paused, with cajun.WithPause or
after "cajun state check --pause". Overdue timers and all pending messages run immediately. The
cluster cannot be paused again until all nodes have stopped.`,
		Args: cobra.NoArgs,
		RunE: g.run(func(s *session, _ []string) error {
			question := func() (string, error) { return whatToResume(s) }
			reply, err := change(s, question, s.ResumeCluster, new(adminv1.ResumeClusterRequest))
			if err != nil {
				return err
			}
			now := "Timers and stored messages continue."
			if !reply.GetWasPaused() {
				now = "The cluster is not paused."
			}
			return s.print(reply, "%s\n", now)
		}),
	}
	return consent.Require(cmd)
}

// whatToResume returns a question with the name of the cluster.
func whatToResume(s *session) (string, error) {
	cluster, err := s.cluster()
	return fmt.Sprintf("Run the timers and stored messages of cluster %s, with their effects on other systems?",
		human.Clean(cluster.GetName())), err
}
