package coverage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// This file checks the rules of the package with random orders of the steps of all nodes. For each rule, a run without
// it must find a complete index that misses an actor. So no rule is superfluous, and the model can find errors.

const modelIndex, modelSchema = "index/i/1", "schema/s"

// rule is a rule of the package comment. A run can leave one out.
type rule int

const (
	everyRule rule = iota
	joinRule
	hostsRule
	ownerRule
	numberRule
)

// modelHost is a node. Without the index, its commits remove entries of the index.
type modelHost struct {
	features []string
	joined   bool
	// known are the hosts that the node knows from its list of members, which can be outdated.
	known []*modelHost
	// read is the number of the pass that the node has read, and verified is set after it has read the members.
	read     uint64
	verified bool
	done     []uint32
}

func (h *modelHost) hasIndex() bool { return slices.Contains(h.features, modelIndex) }

// modelShard is a shard. It has no owner at first, and after its owner has ended.
type modelShard struct {
	owner *modelHost
	// late is set if a commit of the last owner may still be applied, because no owner has raised the fence since.
	late bool
	// misses is set if an actor is stored without an entry in the index.
	misses bool
}

type model struct {
	*rand.Rand
	record  Record
	hosts   []*modelHost
	shards  [3]modelShard
	without rule
}

// step does the next step of a random node.
func (m *model) step() {
	if len(m.hosts) < 3 && m.IntN(20) == 0 {
		h := &modelHost{features: []string{modelIndex, modelSchema}}
		if m.IntN(3) == 0 {
			h.features = []string{modelSchema}
		}
		m.hosts = append(m.hosts, h) // it is a member now
	}
	if len(m.hosts) == 0 {
		return
	}
	i := m.IntN(len(m.hosts))
	n := uint32(m.IntN(len(m.shards)))
	h := m.hosts[i]
	shard := &m.shards[n]
	switch m.IntN(20) {
	case 0: // the node ends, and its last commit may be late
		if m.IntN(3) > 0 && h.hasIndex() {
			return
		}
		m.hosts = slices.Delete(m.hosts, i, i+1)
		for i := range m.shards {
			if s := &m.shards[i]; s.owner == h {
				s.owner, s.late = nil, !h.hasIndex()
			}
		}
	case 1:
		if !h.joined && m.without != joinRule {
			m.record.join(h.features)
		}
		h.joined = true
	case 2:
		if h.joined && (shard.owner == nil || m.IntN(4) == 0) { // the second one is a planned move
			shard.owner = h
			shard.late = false
		}
	case 3:
		shard.misses = shard.misses || shard.late || (shard.owner != nil && !shard.owner.hasIndex())
	case 4:
		h.known = slices.Clone(m.hosts)
	default:
		if h.joined && h.hasIndex() {
			m.work(h, shard, n)
		}
	}
}

// work does the next step of a node for a pass.
func (m *model) work(h *modelHost, shard *modelShard, n uint32) {
	switch m.IntN(5) {
	case 0:
		if len(h.done) == 0 {
			h.read = m.record.Pass.GetNumber()
			h.verified = false
		}
	case 1:
		if m.without != hostsRule {
			h.known = slices.Clone(m.hosts)
		}
		h.verified = !slices.ContainsFunc(h.known, func(o *modelHost) bool { return !o.hasIndex() })
	case 2:
		if !slices.ContainsFunc(h.known, func(o *modelHost) bool { return !o.hasIndex() }) {
			m.record.Plan([]string{modelIndex}, modelSchema)
		}
	case 3:
		if h.verified && h.read > 0 && (shard.owner == h || (m.without == ownerRule && shard.owner == nil)) {
			shard.misses = false
			h.done = append(h.done, n)
		}
	case 4:
		if m.without == numberRule {
			h.read = m.record.Pass.GetNumber()
		}
		m.record.Apply(Report{Pass: h.read, Done: h.done}, len(m.shards))
		h.done = nil
	}
}

// finds reports whether random runs find a complete index that misses an actor. It also returns how often the index was
// completed.
func finds(first uint64, without rule) (found bool, completed uint64) {
	for i := range uint64(2000) {
		m := &model{Rand: rand.New(rand.NewPCG(first+i, 1)), record: Empty("kind"), without: without}
		for i := range m.shards {
			m.shards[i].misses = true
		}
		last := uint64(0)
		for range 2000 {
			m.step()
			since, complete := m.record.Since(modelIndex)
			if complete && since != last {
				last = since
				completed++
			}
			if complete && slices.ContainsFunc(m.shards[:], func(s modelShard) bool { return s.misses }) {
				return true, completed
			}
		}
	}
	return false, completed
}

func TestRules(t *testing.T) {
	found, completed := finds(seed.First(t), everyRule)
	if found {
		t.Error("a complete index misses an actor")
	}
	if completed < 1000 {
		t.Errorf("the index was completed only %d times", completed)
	}
	for without := joinRule; without <= numberRule; without++ {
		if found, _ := finds(0, without); !found { // with fixed seeds, because others may miss a rare error
			t.Errorf("the rules hold without rule %d, so the model cannot find errors in it", without)
		}
	}
}
