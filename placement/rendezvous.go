package placement

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/cajun-go/cajun/internal/cluster/member"
)

// Candidate is a live member that hosts a kind.
type Candidate struct {
	Session string
	// Weight is the candidate's share relative to other candidates. 0 has the same meaning as 1.
	Weight float64
	// Draining candidates keep no shards and get none. Their nodes are draining, still joining, or unreachable.
	Draining bool
	// Settled candidates have got their shards from a plan by traffic. So a plan by counts accepts that they have too few or too
	// many. They still take orphans, and give shards to candidates that are not settled.
	Settled bool
}

// Candidates returns the members that host the kind with this identity. Unreachable members keep no shards and get
// none, unless all members that could take shards of the kind are unreachable.
func Candidates(kind string, members iter.Seq[*member.Member]) []Candidate {
	var found []Candidate
	var unreachable []int
	taken := false
	for m := range members {
		if !m.Hosts(kind) || m.ClientOnly {
			continue
		}
		c := Candidate{Session: m.Session, Weight: m.Weight, Draining: m.Draining || m.Joining}
		if m.Unreachable != "" && !c.Draining {
			c.Draining = true
			unreachable = append(unreachable, len(found))
		}
		taken = taken || !c.Draining
		found = append(found, c)
	}
	if !taken {
		for _, i := range unreachable {
			found[i].Draining = false
		}
	}
	return found
}

// Order returns the sessions of the candidates that are not draining, in the order in which they should claim one
// shard. Each shard has its own order. A candidate comes first for a number of shards that is proportional to its
// weight. When a candidate joins or leaves, the order of the others does not change.
func Order(kind string, shard uint32, candidates []Candidate) []string {
	order := make([]ranked, 0, len(candidates))
	salt := shardSalt(kind, shard)
	for _, c := range candidates {
		if !c.Draining {
			order = append(order, c.rank(salt))
		}
	}
	slices.SortFunc(order, ranked.compare)
	sessions := make([]string, len(order))
	for i, t := range order {
		sessions[i] = t.session
	}
	return sessions
}

// ranked is a candidate with its score for one shard.
type ranked struct {
	session string
	score   float64
}

func (c Candidate) rank(salt uint64) ranked {
	return ranked{c.Session, weightedScore(unitHash(salt, xxhash.Sum64String(c.Session)), c.effectiveWeight())}
}

func (t ranked) compare(other ranked) int {
	if t.score != other.score {
		return cmp.Compare(other.score, t.score)
	}
	return cmp.Compare(t.session, other.session)
}

// effectiveWeight returns Weight, or 1 if it is not set.
func (c Candidate) effectiveWeight() float64 {
	if c.Weight == 0 {
		return 1
	}
	return c.Weight
}

// shardSalt returns the shard's part of its scores.
func shardSalt(kind string, shard uint32) uint64 {
	return mixBits(xxhash.Sum64String(kind) + uint64(shard))
}

// unitHash maps a shard and a member to a pseudo-random number in (0,1). session is the hash of the member's session.
func unitHash(salt, session uint64) float64 {
	return (float64(mixBits(salt^session)>>unitShift) + 0.5) / (1 << (64 - unitShift))
}

// unitShift is the number of bits of a hash that do not fit into a float64.
const unitShift = 11

// weightedScore converts such a number into the weighted rendezvous score. The probability that a member has the
// highest score is proportional to its weight.
func weightedScore(u, weight float64) float64 { return -weight / math.Log(u) }

// mixBits is a bijection in which every input bit changes every output bit with probability 1/2 (the finalizer of
// SplitMix64).
func mixBits(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
