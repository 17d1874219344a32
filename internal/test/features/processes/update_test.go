package processes

import (
	"context"
	"errors"
	"regexp"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestPause starts the nodes of a cluster again with WithPause. Its processes wait until an operator ends the pause.
func TestPause(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		meta := memmeta.New()
		records := memstate.New()
		defer meta.Close()
		defer records.Close()
		ran := make(chan bool, 10)
		begin := func(opts ...cajun.Option) (*cajun.Node, cajun.Pid) {
			node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithState(records),
				cajun.WithTransport(memlink.NewNetwork().Transport()), host(func(p *process, _ *wrapperspb.Int64Value) error {
					cajun.Wait(p, "approval", 30*day, approved)
					return errors.Join(p.Step("after the wait", func(context.Context, string) error { ran <- true; return nil }), setEnd(p, 1))
				}), cajun.Options(opts...), neutral.Options(t))
			if err != nil {
				t.Fatal(err)
			}
			return node, cajun.NewPid(node, orders, "17")
		}
		node, pid := begin()
		if err := fulfil.Send(t.Context(), pid, wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		if err := node.Close(); err != nil {
			t.Fatal(err)
		}
		node, pid = begin(cajun.WithPause())
		defer node.Close()
		if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		select {
		case <-ran:
			t.Fatal("the process runs during the pause")
		case <-time.After(300 * time.Millisecond):
		}
		if _, err := extend.Engine(node).Admin().ResumeCluster(t.Context(), new(adminv1.ResumeClusterRequest)); err != nil {
			t.Fatal(err)
		}
		await(t, pid, "end")
	})
}

// TestKeysAfterRestore loses the metadata store while a step fails. The step keeps its key. The next process gets another one,
// although its actor, its method and its step have the same names.
func TestKeysAfterRestore(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		keys := make(chan string, 1000)
		works := make(chan bool)
		records := memstate.New()
		defer records.Close()
		run := func(opts ...cajun.Option) (*cajun.Node, error) {
			return cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(records),
				cajun.WithTransport(memlink.NewNetwork().Transport()), host(func(p *process, _ *wrapperspb.Int64Value) error {
					return p.Step("charge", func(_ context.Context, key string) error {
						keys <- key
						select {
						case <-works:
							return nil
						default:
							return errors.New("away")
						}
					})
				}), cajun.Options(opts...))
		}
		node, err := run()
		if err != nil {
			t.Fatal(err)
		}
		begin(t, cajun.NewPid(node, orders, "17"), 1)
		first := <-keys
		if err := node.Close(); err != nil {
			t.Fatal(err)
		}
		for len(keys) > 0 {
			<-keys
		}
		_, err = run()
		if !errors.Is(err, cajun.ErrMetadataLost) {
			t.Fatal(err)
		}
		if node, err = run(cajun.WithRecovery(regexp.MustCompile(`WithRecovery\("(.+?)"\)`).FindStringSubmatch(err.Error())[1])); err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		if again := <-keys; again != first {
			t.Errorf("the key was %s, and is %s after the restore", first, again)
		}
		close(works)
		begin(t, cajun.NewPid(node, orders, "17"), 1)
		harness.Until(t, time.Minute, "another key", func() bool { return <-keys != first })
	})
}
