//go:build slow

// Package kafkabank runs the bank example and its audit with Apache Kafka as the link.
package kafkabank

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
)

const (
	prefix            = "cajun-link-"
	noAutomaticTopics = "auto.create.topics.enable=false"
	clients           = 8
)

func TestAudit(t *testing.T) {
	bank := build(t)
	t.Run("OneBroker", func(t *testing.T) {
		c := start(t, 1)
		run(t, bank, c, connect(t, c), "24s", func() {})
	})
	t.Run("OneOfThreeKilled", func(t *testing.T) {
		c := start(t, 3, noAutomaticTopics)
		run(t, bank, c, connect(t, c), "48s", c[0].Kill)
	})
	t.Run("Rights", func(t *testing.T) {
		c := start(t, 1, append(testserver.KafkaUsers("node"), noAutomaticTopics)...)
		admin := connect(t, c, kgo.SASL(plain.Auth{User: "admin", Pass: testserver.KafkaPassword}.AsMechanism()))
		rights := kadm.NewACLs().Allow("User:node").AllowHosts("*").Topics(prefix).ResourcePatternType(kadm.ACLPatternPrefixed).
			Operations(kadm.OpCreate, kadm.OpDescribe, kadm.OpRead, kadm.OpWrite, kadm.OpDelete)
		if _, err := admin.CreateACLs(t.Context(), rights); err != nil {
			t.Fatal(err)
		}
		t.Setenv("KAFKA_USER", "node")
		t.Setenv("KAFKA_PASSWORD", testserver.KafkaPassword)
		run(t, bank, c, admin, "24s", func() {})
	})
}

// build compiles the bank with testdata/main.go, and returns the program.
func build(t *testing.T) string {
	dir := t.TempDir()
	overlay := filepath.Join(dir, "overlay.json")
	program := filepath.Join(dir, "bank")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{"../../bank/main.go": "testdata/main.go"}})
	if err == nil {
		err = os.WriteFile(overlay, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	compile := exec.CommandContext(t.Context(), "go", "build", "-overlay", overlay, "-o", program, "github.com/cajun-go/cajun/examples/bank")
	if out, err := compile.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

func start(t *testing.T, brokers int, settings ...string) testserver.KafkaCluster {
	c, err := testserver.Kafka(brokers, settings...)
	servertest.Check(t, err)
	t.Cleanup(c.Stop)
	return c
}

func connect(t *testing.T, c testserver.KafkaCluster, opts ...kgo.Opt) *kadm.Client {
	admin, err := kadm.NewOptClient(append(opts, kgo.SeedBrokers(c.Addresses()...), kgo.MetadataMinAge(100*time.Millisecond))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(admin.Close)
	return admin
}

// run runs the bank, which kills its own processes for the duration, and audits the money. It calls whenBusy when the first orders have
// gone through Kafka. The clients must make new orders after that.
func run(t *testing.T, bank string, c testserver.KafkaCluster, admin *kadm.Client, duration string, whenBusy func()) {
	// Kafka does not tell that a node has died, so the others need seconds to take over its actors. Each account gets interest from
	// the same actor once per second, which would be too slow for many accounts.
	cmd := exec.CommandContext(t.Context(), bank, "-duration", duration, "-kill-every", "6s", "-lease", "5s", "-accounts", "6",
		"-clients", fmt.Sprint(clients), "-seed", "1")
	cmd.Env = append(os.Environ(), "KAFKA_BROKERS="+strings.Join(c.Addresses(), ","))
	output, err := cmd.StdoutPipe()
	cmd.Stderr = cmd.Stdout
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	busy := false
	var later []int64 // the numbers of answers that the bank reports after whenBusy
	for lines := bufio.NewScanner(output); lines.Scan(); {
		t.Log(lines.Text())
		var answered int64
		switch _, err := fmt.Sscanf(lines.Text(), "%d orders answered", &answered); {
		case err != nil:
		case busy:
			later = append(later, answered)
		case answered > 0 && messages(t.Context(), admin) >= answered:
			whenBusy()
			busy = true
		}
	}
	if err := cmd.Wait(); err != nil {
		t.Error(err)
	}
	// Each client may have had one open order.
	if len(later) == 0 || later[len(later)-1]-later[0] <= clients {
		t.Errorf("the clients have not gone on after their first orders through Kafka: the later numbers of answers are %v", later)
	}
}

// messages returns the number of messages in all topics that answer.
func messages(ctx context.Context, admin *kadm.Client) (sum int64) {
	ends, _ := admin.ListEndOffsets(ctx)
	ends.Each(func(o kadm.ListedOffset) { sum += max(o.Offset, 0) })
	return sum
}
