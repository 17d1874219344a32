// Package refresh gives new features to the stored actors of the kinds that a node hosts. It builds new indexes, and
// activates all actors of a kind if an operator asks for that. Package coverage describes the rules for the nodes.
package refresh

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

const (
	// period is the time between two checks of the records. In a large cluster it is periodPerMember times the number
	// of members, so that the state store gets a limited number of requests.
	period          = 3 * time.Second
	periodPerMember = 20 * time.Millisecond
	// reportInterval is the minimum time between two reports of a node about one kind, and also grows with the cluster.
	reportInterval          = time.Second
	reportIntervalPerMember = 50 * time.Millisecond
	// retryFailed is the time after which a shard with failed actors is tried again.
	retryFailed = time.Minute
	// storeTimeout bounds one operation on the records.
	storeTimeout = 10 * time.Second
)

// Config describes what a Refresher needs from the other parts of its node.
type Config struct {
	// Context ends when the node stops.
	Context context.Context
	View    *member.View
	Table   *placement.Table
	Manager *placement.Manager
	Session *member.Session
	Actors  *actor.System
	// Features are the features of the hosted kinds, by identity.
	Features map[string][]string
	// State is nil without a state store.
	State  state.Store
	Logger *slog.Logger
	// Stalled gets the background work that fails. It may be nil.
	Stalled *stall.Board
}

// Refresher works on the passes over the actors of one node.
type Refresher struct {
	Config
	// wake rings if a pass has begun on this node.
	wake sleep.Bell
	// verified has the numbers of the passes whose features all hosts had after the pass began. See rule 2 of package
	// features.
	verified map[string]uint64
	// retries has the times at which shards with failed actors are tried again.
	retries map[state.Shard]time.Time
	// failures has the reason why the latest pass over each of these shards has not succeeded.
	failures map[state.Shard]error
	// records has the coverage.Record that a query has read last, by the identity of its kind. Nothing changes these records.
	records sync.Map
}

// New returns a Refresher. Run starts it.
func New(c Config) *Refresher {
	return &Refresher{Config: c, wake: sleep.NewBell(), verified: make(map[string]uint64),
		retries: make(map[state.Shard]time.Time), failures: make(map[state.Shard]error)}
}

// Run works on the passes until the node stops.
func (r *Refresher) Run() {
	if r.State == nil || len(r.Features) == 0 {
		return
	}
	failed := false
	for {
		busy, err := r.round(r.Context)
		if r.Context.Err() != nil {
			return
		}
		if err != nil && !failed {
			r.Logger.Warn("the node cannot check whether stored actors need a new index; trying again", "error", err)
		}
		failed = err != nil
		pause := max(period, time.Duration(r.View.Snapshot().Len())*periodPerMember)
		if busy {
			pause = reportInterval / 10
		}
		if !r.wake.Sleep(r.Context, pause/2+rand.N(pause)) {
			return
		}
	}
}

// round reads the records of all kinds, and works on the passes of those that this node hosts. It returns true if there
// may be more to do at once.
func (r *Refresher) round(ctx context.Context) (busy bool, err error) {
	listing, cancel := context.WithTimeout(ctx, storeTimeout)
	records, err := coverage.List(listing, r.State)
	cancel()
	r.Stalled.Note(stall.Task{Work: stall.Refresh}, err)
	if err != nil {
		return false, err
	}
	known := make(map[string]coverage.Record, len(records))
	for _, record := range records {
		known[record.Identity] = record
	}
	for identity := range r.Features {
		record, found := known[identity]
		if !found { // for example because the actors were copied from another store
			record = coverage.Empty(identity)
		}
		more, failure := r.advance(ctx, record)
		busy = busy || more
		err = cmp.Or(err, failure)
		r.Stalled.Note(stall.Task{Work: stall.Refresh, Subject: identity}, cmp.Or(failure, r.obstacle(record)))
	}
	return busy, err
}

// obstacle returns what keeps this node from finishing the pass of a record, or nil. It forgets the failures of shards that are done.
func (r *Refresher) obstacle(record coverage.Record) error {
	maps.DeleteFunc(r.failures, func(s state.Shard, _ error) bool {
		return s.Kind == record.Identity && (!record.IsRunning() || record.IsDone(s.Number))
	})
	if !record.IsRunning() {
		return nil
	}

	if r.verified[record.Identity] != record.Pass.GetNumber() {
		if nodes := r.lacking(record.Identity, record.Pass.GetFeatures()); len(nodes) > 0 {
			return fmt.Errorf("the pass waits for nodes that run another program: update or stop %s", strings.Join(nodes, ", "))
		}
	}
	for shard, err := range r.failures {
		if shard.Kind == record.Identity {
			return fmt.Errorf("shard %d cannot be refreshed: %w", shard.Number, err)
		}
	}
	return nil
}

// advance begins the pass that a kind needs, or works on the running one.
func (r *Refresher) advance(ctx context.Context, record coverage.Record) (busy bool, err error) {
	indexes, schema := r.common(record.Identity)
	agree := r.agree(record.Identity, indexes)
	plan := func(record coverage.Record) bool {
		return record.PlanAll(indexes, schema, coverage.IndexFeature(journal.Directory), agree)
	}
	if plan(record) {
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		_, err := coverage.Update(ctx, r.State, record.Identity, plan)
		return err == nil, err
	}
	if !record.IsRunning() || len(record.Pass.GetFeatures()) == 0 {
		return false, nil
	}
	if r.verified[record.Identity] != record.Pass.GetNumber() {
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		err := r.View.Refresh(ctx) // after the record was read
		cancel()
		if err != nil || len(r.lacking(record.Identity, record.Pass.GetFeatures())) > 0 {
			return false, err
		}
		r.verified[record.Identity] = record.Pass.GetNumber()
	}
	return r.work(ctx, record)
}

// work passes the shards of this node that are not done, and reports them. It ends when all are done, or when the pass
// has changed.
func (r *Refresher) work(ctx context.Context, record coverage.Record) (busy bool, err error) {
	hosted := r.Actors.Hosted(record.Identity)
	shards := hosted.Spec().ShardCount()
	report := coverage.Report{Pass: record.Pass.GetNumber()}
	interval := max(reportInterval, time.Duration(r.View.Snapshot().Len())*reportIntervalPerMember)
	reported := time.Now()
	for n := range uint32(shards) {
		if record.IsDone(n) {
			continue
		}
		r.pass(ctx, hosted, state.Shard{Kind: record.Identity, Number: n}, record, &report)
		if ctx.Err() != nil {
			return false, ctx.Err()
		}
		if time.Since(reported) >= interval {
			record, err = r.report(ctx, record, report, shards)
			if err != nil || record.Pass.GetNumber() != report.Pass || !record.IsRunning() {
				return err == nil, err
			}
			report = coverage.Report{Pass: report.Pass}
			reported = time.Now()
		}
	}
	if len(report.Done)+len(report.Failed) == 0 {
		return false, nil
	}
	_, err = r.report(ctx, record, report, shards)
	return err == nil, err
}

// report adds a report to the record of a kind.
func (r *Refresher) report(ctx context.Context, record coverage.Record, report coverage.Report, shards int) (
	coverage.Record, error,
) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	if len(report.Done)+len(report.Failed) == 0 {
		return coverage.Load(ctx, r.State, record.Identity)
	}
	ended := false
	latest, err := coverage.Update(ctx, r.State, record.Identity, func(latest coverage.Record) bool {
		changed := latest.Apply(report, shards)
		ended = changed && !latest.IsRunning()
		return changed
	})
	if ended && err == nil {
		r.Logger.Info("all stored actors of a type were refreshed", "kind", record.Identity,
			"features", latest.Pass.GetFeatures(), "actors", latest.Pass.GetChecked(), "stored", latest.Pass.GetStored())
	}
	return latest, err
}

// pass passes a shard if this node owns it, and adds the result to the report.
func (r *Refresher) pass(ctx context.Context, hosted *actor.Hosted, shard state.Shard, record coverage.Record,
	report *coverage.Report) {
	served := hosted.Shard(shard.Number)
	if served == nil {
		delete(r.failures, shard)
		if r.isEmpty(ctx, shard) {
			report.Done = append(report.Done, shard.Number)
		}
		return
	}
	if time.Now().Before(r.retries[shard]) {
		return
	}
	delete(r.retries, shard)
	result, err := served.Refresh(record)
	if err != nil {
		r.Logger.Debug("a pass over the actors of a shard was interrupted", "shard", shard.String(), "error", err)
		r.failures[shard] = err
		return
	}
	if result.Failed > 0 {
		r.failures[shard] = result.Err
		r.retries[shard] = time.Now().Add(retryFailed)
		report.Failed = append(report.Failed, coverage.Failure(shard.Number, result.Failed, result.Key, result.Err))
		return
	}
	delete(r.failures, shard)
	report.Done = append(report.Done, shard.Number)
	report.Checked += uint64(result.Checked)
	report.Stored += uint64(result.Stored)
}

// isEmpty reports whether a shard that never had an owner has no actors. Only the node that would claim the shard
// checks that. If there are actors, because the metadata store was lost, the node claims the shard.
func (r *Refresher) isEmpty(ctx context.Context, shard state.Shard) bool {
	if _, owned := r.Table.Lookup(shard.Kind, shard.Number); owned {
		return false
	}
	if preferred, _ := r.Manager.Preferred(shard.Kind, shard.Number); preferred != r.Session.ID() {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	first, err := r.State.Scan(journal.WithFirstRows(ctx), shard, "", 1)
	if err == nil && len(first) > 0 {
		_, err = r.Manager.Claim(ctx, shard)
	}
	if err != nil {
		r.Logger.Debug("a shard without an owner cannot be checked", "shard", shard.String(), "error", err)
	}
	return err == nil && len(first) == 0
}

// hosts yields the members that host a kind, with the features that they give to its actors. A member whose record
// cannot be read counts as a host without features.
func (r *Refresher) hosts(identity string) iter.Seq2[*member.Member, []string] {
	return func(yield func(*member.Member, []string) bool) {
		for m := range r.View.Snapshot().All() {
			if (m.Hosts(identity) || m.Version == "") && !yield(m, m.Features[identity]) {
				return
			}
		}
	}
}

// common returns the indexes and the schema that all hosts of a kind have. The schema is empty if they differ.
func (r *Refresher) common(identity string) (indexes []string, schema string) {
	all := slices.Clone(r.Features[identity])
	for _, have := range r.hosts(identity) {
		all = slices.DeleteFunc(all, func(f string) bool { return !slices.Contains(have, f) })
	}
	for _, f := range all {
		if _, isIndex := coverage.IsIndex(f); isIndex {
			indexes = append(indexes, f)
		} else {
			schema = f
		}
	}
	return indexes, schema
}

// agree reports whether the hosts of a kind have only the common indexes, and can remove leftovers.
func (r *Refresher) agree(identity string, common []string) bool {
	for m, have := range r.hosts(identity) {
		if m.Services[identity] == nil || len(have) != len(common)+1 { // one feature is the schema
			return false
		}
	}
	return len(common) > 0
}

// lacking returns the names of the hosts of a kind that do not have all needed features.
func (r *Refresher) lacking(identity string, needed []string) (names []string) {
	for m, have := range r.hosts(identity) {
		if slices.ContainsFunc(needed, func(f string) bool { return !slices.Contains(have, f) }) {
			names = append(names, m.Name)
		}
	}
	return names
}
