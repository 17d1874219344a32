package coverage

import (
	"math/bits"
	"slices"
	"strings"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// MaxFailed is the maximum number of failed shards that a record describes.
const MaxFailed = 50

// IndexFeature returns the feature of actors that are listed in the index with this name.
func IndexFeature(name string) string { return indexPrefix + name }

const indexPrefix, schemaPrefix = "index/", "schema/"

// SchemaFeature returns the feature of actors whose states were written with the schema that has this hash.
func SchemaFeature(hash string) string { return schemaPrefix + hash }

// FailingMarks is the feature of actors whose agendas tell whether they have failing tasks. Nodes pass it to Join, and do not publish it,
// so no pass gives it. A kind has it from its creation until a node without it joins.
const FailingMarks = "agenda/failing"

// MarksFailing reports whether all actors have FailingMarks. The record of a kind without a state does not tell that.
func (r Record) MarksFailing() bool {
	_, complete := r.Since(FailingMarks)
	return complete && !r.GetUnused()
}

// IsIndex reports whether a feature is an index, and returns the name of the index.
func IsIndex(feature string) (name string, ok bool) {
	return strings.CutPrefix(feature, indexPrefix)
}

// Since returns the number of the pass that has completed a feature, and whether the feature is complete.
func (r Record) Since(feature string) (pass uint64, complete bool) {
	if r.GetUnused() {
		return 0, true
	}
	for _, f := range r.GetComplete() {
		if f.GetName() == feature {
			return f.GetSince(), true
		}
	}
	return 0, false
}

// IsRunning reports whether a pass has begun and not ended. It may wait for the hosts to have the same features.
func (r Record) IsRunning() bool { return r.GetPass() != nil && r.GetPass().GetEndedMillis() == 0 }

// IsDone reports whether the running pass is over for a shard.
func (r Record) IsDone(shard uint32) bool {
	done := r.GetPass().GetDone()
	return int(shard/8) < len(done) && done[shard/8]&(1<<(shard%8)) != 0
}

// Done returns the number of shards for which the running pass is over.
func (r Record) Done() (n int) {
	for _, b := range r.GetPass().GetDone() {
		n += bits.OnesCount8(b)
	}
	return n
}

// begin makes the present pass begin again, or begins the first one.
func (r Record) begin(features []string) {
	old := r.Pass
	r.Pass = &statev1.RefreshPass{Number: old.GetNumber() + 1, Features: features, BeganMillis: time.Now().UnixMilli()}
	if old != nil && old.GetEndedMillis() == 0 {
		r.Pass.Activates = old.Activates
		r.Pass.BeganMillis = old.BeganMillis
	}
}

// Request starts a pass that activates every actor. It returns false if such a pass runs already, unless again is set.
func (r Record) Request(again bool) bool {
	if r.IsRunning() && r.Pass.GetActivates() && !again {
		return false
	}
	r.begin(nil)
	r.Pass.Activates, r.Pass.BeganMillis = true, time.Now().UnixMilli()
	r.Complete = slices.DeleteFunc(r.Complete, func(f *statev1.CompleteFeature) bool {
		return strings.HasPrefix(f.GetName(), schemaPrefix)
	})
	return true
}

// Plan begins, changes or ends the pass as the hosts need it. indexes and schema are the features that all hosts have.
// The parameter schema is empty while the hosts have different ones. Then a requested pass waits.
func (r Record) Plan(indexes []string, schema string) (changed bool) {
	var wanted, bound []string
	for _, name := range indexes {
		if _, complete := r.Since(name); !complete {
			wanted = append(wanted, name)
		}
	}
	if r.IsRunning() {
		bound = r.Pass.GetFeatures()
		if r.Pass.GetActivates() && schema != "" {
			wanted = append(wanted, schema)
		} else if r.Pass.GetActivates() {
			wanted = nil
		}
	}
	obsolete := len(without(bound, append([]string{schema}, indexes...))) > 0
	switch {
	case len(without(wanted, bound)) > 0 || (obsolete && len(wanted) > 0):
		slices.Sort(wanted)
		r.begin(wanted)
	case obsolete && r.Pass.GetActivates():
		r.begin(nil)
	case len(wanted) == 0 && r.IsRunning() && !r.Pass.GetActivates() && (obsolete || !r.Pass.GetTidies()):
		r.begin(nil)
		r.Pass.EndedMillis = time.Now().UnixMilli() // no host has the features any more
	default:
		return false
	}
	return true
}

// maxErrorBytes is the maximum length of an error in a record.
const maxErrorBytes = 300

// Failure describes a shard with actors that cannot be refreshed. key is one of them, and err is the reason.
func Failure(shard uint32, actors int, key string, err error) *statev1.FailedShard {
	text := err.Error()
	return &statev1.FailedShard{Number: shard, Actors: uint32(actors), Key: key,
		Error: strings.ToValidUTF8(text[:min(len(text), maxErrorBytes)], "")}
}

// Report is what a node has done in a pass.
type Report struct {
	// Pass is the number of the pass.
	Pass uint64
	// Done are the shards that are done, and Failed describes shards with actors that cannot be refreshed.
	Done   []uint32
	Failed []*statev1.FailedShard
	// Checked and Stored are numbers of actors.
	Checked, Stored uint64
}

// Apply adds a report to the record of a kind with this number of shards. It refuses reports about another pass.
func (r Record) Apply(report Report, shards int) bool {
	p := r.Pass
	if !r.IsRunning() || p.GetNumber() != report.Pass || len(p.GetFeatures()) == 0 {
		return false
	}
	if len(p.Done) == 0 {
		p.Done = make([]byte, (shards+7)/8)
	}
	p.Checked = p.Checked + report.Checked
	p.Stored = p.Stored + report.Stored
	for _, n := range report.Done {
		p.Done[n/8] |= 1 << (n % 8)
	}
	p.Failed = slices.DeleteFunc(append(report.Failed, p.Failed...), func(f *statev1.FailedShard) bool {
		return r.IsDone(f.GetNumber())
	})
	slices.SortStableFunc(p.Failed, func(a, b *statev1.FailedShard) int { return int(a.GetNumber()) - int(b.GetNumber()) })
	p.Failed = slices.CompactFunc(p.Failed, func(a, b *statev1.FailedShard) bool { return a.GetNumber() == b.GetNumber() })
	p.Failed = p.Failed[:min(len(p.Failed), MaxFailed)]
	if r.Done() == shards {
		r.end()
	}
	return true
}

// end ends the pass. All actors have its features now.
func (r Record) end() {
	p := r.Pass
	for _, name := range p.GetFeatures() {
		if !slices.ContainsFunc(r.Complete, func(f *statev1.CompleteFeature) bool { return f.GetName() == name }) {
			r.Complete = append(r.Complete, &statev1.CompleteFeature{Name: name, Since: p.GetNumber()})
		}
	}
	if p.GetTidies() {
		r.HasLeftovers = false
		r.Drops = nil
	}
	p.EndedMillis = max(time.Now().UnixMilli(), 1)
	p.Done = nil
}
