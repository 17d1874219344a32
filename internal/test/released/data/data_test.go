package data

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

const prefix = "/cajun/" + cajun.DefaultCluster + "/"

// first is the first release.
const first = "v0.1.0"

// soonAfter returns a time some minutes after the databases of a release were written.
func soonAfter(t *testing.T, r released.Release) time.Time {
	t.Helper()
	at, found := map[string]time.Time{
		"v0.1.0": time.Date(2026, 12, 24, 11, 0, 0, 0, time.UTC),
		"v0.2.0": time.Date(2026, 12, 24, 11, 0, 0, 0, time.UTC),
		"v0.3.0": time.Date(2026, 12, 26, 7, 20, 0, 0, time.UTC),
		"v0.4.0": time.Date(2026, 12, 29, 3, 5, 0, 0, time.UTC),
		"v0.5.0": time.Date(2027, 1, 4, 15, 15, 0, 0, time.UTC),
		"v0.6.0": time.Date(2027, 1, 5, 20, 45, 0, 0, time.UTC),
		"v0.7.0": time.Date(2027, 1, 9, 18, 40, 0, 0, time.UTC),
	}[r.Version]
	if !found {
		t.Fatalf("add the time of %s to this function: it is after the timer soon in its etcd.want", r.Version)
	}
	return at
}

// etcd starts an etcd with the keys of a dump.
func etcd(t *testing.T, dump string) (clientv3.Config, *clientv3.Client) {
	t.Helper()
	server, err := embedetcd.Start(t.Context(), "", embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	cfg := server.Config()
	cfg.Logger = zap.NewNop()
	client, err := clientv3.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	if dump != "" {
		if err := LoadEtcd(t.Context(), client, read(t, dump)); err != nil {
			t.Fatal(err)
		}
	}
	return cfg, client
}

func read(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func etcdStore(t *testing.T, client *clientv3.Client) *etcdstate.Store {
	t.Helper()
	store, err := etcdstate.New(client, prefix)
	if err != nil {
		t.Fatal(err)
	}
	return store
}

// compare checks the description of a store line by line.
func compare(t *testing.T, store state.Store, want string) {
	t.Helper()
	got, err := Describe(t.Context(), store)
	if err != nil {
		t.Fatal(err)
	}
	got = withoutGuards(t, got)
	wanted := strings.Split(withoutGuards(t, string(read(t, want))), "\n")
	for i, line := range strings.Split(got, "\n") {
		if i >= len(wanted) || line != wanted[i] {
			t.Fatalf("line %d of %s:\ngot  %s\nwant %s", i+1, want, line, append(wanted, "nothing")[min(i, len(wanted))])
		}
	}
	if n := len(strings.Split(got, "\n")); n < len(wanted) {
		t.Fatalf("%s: the store misses %s", want, wanted[n])
	}
}

// withoutGuards applies withoutGuard to the requests that a description has in JSON.
func withoutGuards(t *testing.T, description string) string {
	payload := regexp.MustCompile(`,"payload":"([^"]*)"`)
	return payload.ReplaceAllStringFunc(description, func(field string) string {
		request, err := base64.StdEncoding.DecodeString(payload.FindStringSubmatch(field)[1])
		if err != nil {
			t.Fatal(err)
		}
		request = withoutGuard(request)
		if len(request) == 0 {
			return ""
		}
		return fmt.Sprintf(`,"payload":"%x"`, request)
	})
}

// upgrade converts a store, and checks that the actors with work are found afterwards.
func upgrade(t *testing.T, store interface {
	state.Store
	state.Upgrader
}) (converted int) {
	t.Helper()
	if err := store.Upgrade(t.Context(), func(n int) { converted += n }); err != nil {
		t.Fatal(err)
	}
	found := 0
	count := func(state.Actor, state.Agenda) bool {
		found++
		return true
	}
	err := errors.Join(state.Agendas(t.Context(), store, keepv1cajun.KeeperKind, state.Actor{}, count),
		state.Agendas(t.Context(), store, keepv1cajun.ClerkKind, state.Actor{}, count),
		state.Agendas(t.Context(), store, forumv1cajun.MailerKind, state.Actor{}, count),
		state.Agendas(t.Context(), store, travelv1cajun.TripKind, state.Actor{}, count),
		state.Agendas(t.Context(), store, workshopv1cajun.BenchKind, state.Actor{}, count),
		state.Agendas(t.Context(), store, laundryv1cajun.LaundryKind, state.Actor{}, count))
	if err != nil || found == 0 {
		t.Errorf("%d agendas, %v", found, err)
	}
	return converted
}

// eachDump runs a subtest for each release, and in that one for each of its files that match a pattern.
func eachDump(t *testing.T, pattern string, test func(t *testing.T, dump string)) {
	released.Each(t, first, func(t *testing.T, r released.Release) {
		dumps, err := filepath.Glob(filepath.Join(r.Version, pattern))
		if err != nil || len(dumps) == 0 {
			t.Fatal("no databases:", err)
		}
		for _, dump := range dumps {
			t.Run(filepath.Base(dump), func(t *testing.T) { test(t, dump) })
		}
	})
}

// TestEtcd opens the databases of all releases as the tools for stopped clusters do, and then as a node.
func TestEtcd(t *testing.T) {
	eachDump(t, "*.txt", func(t *testing.T, dump string) {
		_, client := etcd(t, dump)
		want := strings.TrimSuffix(dump, "txt") + "want"
		store := etcdStore(t, client)
		compare(t, store, want)
		upgrade(t, store)
		compare(t, store, want)
		compare(t, etcdStore(t, client), want)
		if again := upgrade(t, etcdStore(t, client)); again != 0 {
			t.Errorf("a second conversion has found %d old actors", again)
		}
	})
}

// postgres restores a dump until the end of the test, and returns the connection string of the server.
func postgres(t *testing.T, dump string) string {
	t.Helper()
	pgtest.Private(t) // the dumps have the default schema
	server := pgtest.Server(t)
	psql, err := exec.LookPath("psql")
	if err != nil {
		thorough.Missing(t, "psql (apt-get install postgresql-client)")
	}
	run := func(args ...string) {
		args = append([]string{"--quiet", "--no-psqlrc", "--set", "ON_ERROR_STOP=1", "--dbname", server}, args...)
		if out, err := exec.Command(psql, args...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	t.Cleanup(func() { run("--command", "drop schema if exists cajun, actors cascade") })
	run("--file", dump)
	return server
}

// TestPostgres opens the databases of all releases.
func TestPostgres(t *testing.T) {
	eachDump(t, "*.sql", func(t *testing.T, dump string) {
		server := postgres(t, dump)
		store, err := pgstate.Open(t.Context(), server)
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		want := strings.TrimSuffix(dump, "sql") + "want"
		upgrade(t, store)
		compare(t, store, want)
		if again := upgrade(t, store); again != 0 {
			t.Errorf("a second conversion has found %d old actors", again)
		}
	})
}

// start starts a node with the actors of the databases of the first release.
func start(t *testing.T, cfg clientv3.Config, client *clientv3.Client) *cajun.Node {
	t.Helper()
	return startAt(t, cfg, client, soonAfter(t, released.Find(t, first)), Hosts())
}

// startAt starts a node at a time of the cluster.
func startAt(t *testing.T, cfg clientv3.Config, client *clientv3.Client, at time.Time, hosts cajun.Option) *cajun.Node {
	t.Helper()
	setTime(t, client, prefix, at)
	node, err := cajun.Start(t.Context(), cajunetcd.With(cfg), hosts, cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Close() })
	return node
}

// startOnPostgres is startAt for a state in PostgreSQL, with a dump of its metadata.
func startOnPostgres(t *testing.T, server, metadata string, at time.Time, hosts cajun.Option) *cajun.Node {
	t.Helper()
	cfg, client := etcd(t, metadata)
	setTime(t, client, "/cajun/postgres/", at)
	node, err := cajun.Start(t.Context(), cajun.WithCluster("postgres"), cajunetcd.Metadata(cfg), hosts,
		cajunpg.State(server, cajunpg.WithSchema(pgstate.DefaultSchema)), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Close() })
	return node
}

// setTime sets the time of a stopped cluster, as if it had stopped just now. So a test does not depend on the date of the machine.
func setTime(t *testing.T, client *clientv3.Client, prefix string, at time.Time) {
	t.Helper()
	now, record := at.UnixNano(), new(statev1.ClusterTime)
	stored, err := client.Get(t.Context(), prefix+"time")
	if err == nil && len(stored.Kvs) > 0 {
		err = proto.Unmarshal(stored.Kvs[0].Value, record)
	}
	record = &statev1.ClusterTime{NowNanos: now, WallNanos: time.Now().UnixNano(), IdleNanos: record.GetIdleNanos(),
		BeganNanos: cmp.Or(record.GetBeganNanos(), now)}
	value, failed := proto.Marshal(record)
	if err = errors.Join(err, failed); err == nil {
		_, err = client.Put(t.Context(), prefix+"time", string(value))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestOldWorkRuns starts a node with data of v0.1.0. Timers and messages must run although nobody calls their actors.
func TestOldWorkRuns(t *testing.T) { t.Run(first, oldWorkRuns) }

func oldWorkRuns(t *testing.T) {
	cfg, client := etcd(t, "v0.1.0/etcd.txt")
	node := start(t, cfg, client)
	store := etcdStore(t, client)
	waitFor(t, func() error {
		now, err := Describe(t.Context(), store)
		if err == nil && (!strings.Contains(now, `"later 1000"`) || strings.Contains(now, "  timer soon")) {
			err = errors.New("the timer that was due has not run:\n" + now)
		}
		return err
	})
	letters := 0
	for l, err := range node.DeadLetters(t.Context(), keepv1cajun.KeeperKind) {
		if err != nil {
			t.Fatal(err)
		}
		letters++
		if l.Key != "a" || l.ToKey != "a-friend" || l.Method != "Broken" || l.Attempts != 10 {
			t.Errorf("dead letter: %+v", l)
		}
	}
	if letters != 1 {
		t.Errorf("%d dead letters, want 1", letters)
	}
	// That release had no indexes. The nodes of this one build them in the background.
	waitFor(t, func() error { return findKeepers(t, node, 48, "[many-48 many-49 a]") })
	if _, err := keepv1cajun.NewKeeperPid(node, "a").Add(cajun.WithIdempotencyKey(t.Context(), "order-1"),
		&keepv1.AddRequest{N: 8}); err == nil {
		t.Error("an idempotency key of the earlier release was accepted for another request")
	}
}

// TestLaterWorkRuns starts nodes with the data of later releases, soon after it was written. Its timers, idempotency keys and
// indexes must work.
func TestLaterWorkRuns(t *testing.T) { released.Each(t, "v0.2.0", laterWorkRuns) }

func laterWorkRuns(t *testing.T, release released.Release) {
	cfg, client := etcd(t, release.Version+"/etcd.txt")
	node := startAt(t, cfg, client, soonAfter(t, release), Hosts())
	store := etcdStore(t, client)
	waitFor(t, func() error {
		now, err := Describe(t.Context(), store)
		if err == nil && !strings.Contains(now, `"later 1000"`) {
			err = errors.New("the timer that was due has not run:\n" + now)
		}
		return err
	})
	r, err := keepv1cajun.NewKeeperPid(node, "a").Add(cajun.WithIdempotencyKey(t.Context(), "order-1"), &keepv1.AddRequest{N: 7})
	if err != nil || r.GetSum() != 7 {
		t.Errorf("a repeat of the call returned %v, %v", r, err)
	}
	if err := findKeepers(t, node, 8, "[many-8 many-9 a]"); err != nil {
		t.Error(err)
	}
}

// findKeepers returns an error unless the index contains exactly these actors with at least this sum.
func findKeepers(t *testing.T, node *cajun.Node, sum int64, want string) error {
	var found []string
	for k, err := range keepv1cajun.KeepersBySum(node).From(sum).All(t.Context()) {
		if err != nil {
			return err
		}
		found = append(found, k.Key())
	}
	if fmt.Sprint(found) != want {
		return fmt.Errorf("the index has %v, want %s", found, want)
	}
	return nil
}

// TestUnfinishedTurn starts a node after a node of v0.1.0 was killed inside a handler. The handler had taken 30 from its
// actor in memory, and had given them to another one.
func TestUnfinishedTurn(t *testing.T) { t.Run(first, unfinishedTurn) }

func unfinishedTurn(t *testing.T) {
	cfg, client := etcd(t, "v0.1.0/unfinished.txt")
	node := start(t, cfg, client)
	get := func(key string, want int64) {
		t.Helper()
		s, err := keepv1cajun.NewKeeperPid(node, key).Get(t.Context(), &keepv1.GetRequest{})
		if err != nil || s.GetSum() != want {
			t.Errorf("%s has %d, %v, want %d", key, s.GetSum(), err, want)
		}
	}
	get("m", 70) // the first call of the actor
	get("m-target", 30)
	m := keepv1cajun.NewKeeperPid(node, "m")
	r, err := m.Move(cajun.WithIdempotencyKey(t.Context(), "move-1"), &keepv1.AddRequest{N: 30})
	if err != nil || r.GetSum() != 70 {
		t.Errorf("a repeat of the call returned %v, %v", r, err)
	}
	get("m", 70)
	get("m-target", 30)
}

// waitFor waits until holds returns nil.
func waitFor(t *testing.T, holds func() error) {
	t.Helper()
	if err := await(t.Context(), holds); err != nil {
		t.Fatal(err)
	}
}
