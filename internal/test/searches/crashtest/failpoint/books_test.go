//go:build slow && unix

package failpoint

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	failpointv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1"
)

// fate is what a caller knows about the effect of its call.
type fate uint8

const (
	perhaps fate = iota
	never
	happened
)

// books record the replies that callers got, and the replies that they should not have got.
type books struct {
	mu sync.Mutex
	// entriesOf holds the known fate of each entry, by scribe and name.
	entriesOf map[string]map[string]fate
	// chains lists the transactions across scribes: either all scribes of a chain have its entry, or none.
	chains []chained
	// least counts the acknowledged notes of each sender. The receiver must have at least this number.
	least map[pair]uint64
	// outside lists the notes of senders that are not scribes. The value at index n-1 is true if note n was
	// acknowledged.
	outside  map[pair][]bool
	mistakes []string
}

type chained struct {
	name    string
	scribes []string
}

// pair is a receiver of notes and a sender.
type pair struct{ to, from string }

func newBooks() *books {
	return &books{entriesOf: make(map[string]map[string]fate), least: make(map[pair]uint64), outside: make(map[pair][]bool)}
}

// wrong records a reply that a caller should not have got.
func (b *books) wrong(format string, args ...any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.mistakes) < 20 {
		b.mistakes = append(b.mistakes, fmt.Sprintf(format, args...))
	}
}

func (b *books) entry(scribe, name string, f fate) { b.entries([]string{scribe}, name, f) }

func (b *books) entries(scribes []string, name string, f fate) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, s := range scribes {
		if b.entriesOf[s] == nil {
			b.entriesOf[s] = make(map[string]fate)
		}
		b.entriesOf[s][name] = f
	}
}

// together records a chain before it is called.
func (b *books) together(name string, scribes []string) {
	b.entries(scribes, name, perhaps)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.chains = append(b.chains, chained{name, scribes})
}

// posted records the reply to a post.
func (b *books) posted(scribe string, req *failpointv1.PostRequest, reply *failpointv1.PostReply) {
	b.entry(scribe, req.GetName(), happened)
	b.rings(scribe, req.GetName(), req.GetWitness())
	b.mu.Lock()
	defer b.mu.Unlock()
	for i, to := range req.GetTo() {
		p := pair{to, scribe}
		b.least[p] = max(b.least[p], reply.GetLast()[i])
	}
}

// rings records that a timer without a period was set.
func (b *books) rings(scribe, name, witness string) {
	b.entry(scribe, ringOf(name), happened)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.least[pair{witness, scribe}]++
}

// number returns the number of the next note from a sender that is not a scribe.
func (b *books) number(to, from string) uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	p := pair{to, from}
	b.outside[p] = append(b.outside[p], false)
	return uint64(len(b.outside[p]))
}

// noted records that a note from a sender that is not a scribe was acknowledged.
func (b *books) noted(to, from string, number uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.outside[pair{to, from}][number-1] = true
}

// receivers returns the scribes that receive notes.
func (b *books) receivers() map[string]bool {
	all := make(map[string]bool)
	for p := range b.least {
		all[p.to] = true
	}
	for p := range b.outside {
		all[p.to] = true
	}
	return all
}

func (b *books) scribes() map[string]bool {
	all := b.receivers()
	for p := range b.least {
		all[p.from] = true
	}
	for s := range b.entriesOf {
		all[s] = true
	}
	return all
}

// complaint describes a difference between the books and the states of scribes. If final is false, the difference may
// disappear with time.
type complaint struct {
	text    string
	scribes []string
	final   bool
}

// check compares the books with the states of the scribes.
func (b *books) check(read map[string]*failpointv1.ScribeState) (all []complaint) {
	complain := func(final bool, scribes []string, format string, args ...any) {
		all = append(all, complaint{fmt.Sprintf(format, args...), scribes, final})
	}
	for key, s := range read {
		for _, f := range s.GetFaults() {
			complain(true, nil, "%s found: %s", key, f)
		}
		b.checkEntries(key, s, complain)
		b.checkNotes(key, s, complain)
		for to, sent := range s.GetSent() {
			if r := read[to]; r != nil && uint64(len(r.GetNotes()[key].GetNumbers())) != sent {
				complain(false, []string{key, to}, "%s has sent %d notes to %s, which got %v",
					key, sent, to, r.GetNotes()[key].GetNumbers())
			}
		}
	}
	for _, c := range b.torn(read) {
		complain(false, c.scribes, "chain %s of %v took effect %v times", c.name, c.scribes, c.times(read))
	}
	return all
}

// torn returns the chains that took effect at some of their scribes only.
func (b *books) torn(read map[string]*failpointv1.ScribeState) (all []chained) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, c := range b.chains {
		if slices.ContainsFunc(c.scribes, func(s string) bool { return read[s] == nil }) {
			continue
		}
		if times := c.times(read); len(times) > 0 && slices.Min(times) != slices.Max(times) {
			all = append(all, c)
		}
	}
	return all
}

// times returns how often each scribe of a chain has the chain's entry.
func (c chained) times(read map[string]*failpointv1.ScribeState) (times []uint32) {
	for _, s := range c.scribes {
		times = append(times, read[s].GetEntries()[c.name])
	}
	return times
}

type complainer func(final bool, scribes []string, format string, args ...any)

func (b *books) checkEntries(key string, s *failpointv1.ScribeState, complain complainer) {
	for name, times := range s.GetEntries() {
		switch f, known := b.entriesOf[key][name]; {
		case !known:
			complain(true, nil, "%s has an entry %s that no call made", key, name)
		case times > 1:
			complain(true, nil, "%s has the entry %s %d times", key, name, times)
		case f == never:
			complain(true, nil, "%s has the entry %s, whose caller got the outcome NotExecuted or NotCommitted", key, name)
		}
	}
	for name, f := range b.entriesOf[key] {
		if f == happened && s.GetEntries()[name] == 0 {
			complain(false, []string{key}, "%s lacks the entry %s, which was acknowledged", key, name)
		}
	}
}

func (b *books) checkNotes(key string, s *failpointv1.ScribeState, complain complainer) {
	for from, notes := range s.GetNotes() {
		numbers := notes.GetNumbers()
		acknowledged, outside := b.outside[pair{key, from}]
		for i, n := range numbers {
			if (i > 0 && n <= numbers[i-1]) || (!outside && n != uint64(i+1)) {
				complain(true, nil, "%s got the notes %v of %s, which are out of order or incomplete", key, numbers, from)
				break
			}
		}
		if outside && len(numbers) > len(acknowledged) {
			complain(true, nil, "%s got %d notes of %s, which has sent %d", key, len(numbers), from, len(acknowledged))
		}
	}
	for p, least := range b.least {
		if got := s.GetNotes()[p.from].GetNumbers(); p.to == key && uint64(len(got)) < least {
			complain(false, []string{key}, "%s got the notes %v of %s, where %d were acknowledged", key, got, p.from, least)
		}
	}
	for p, acknowledged := range b.outside {
		if p.to != key {
			continue
		}
		got := s.GetNotes()[p.from].GetNumbers()
		for i, was := range acknowledged {
			if was && !slices.Contains(got, uint64(i+1)) {
				complain(false, []string{key}, "%s got the notes %v of %s, where %d was acknowledged", key, got, p.from, i+1)
			}
		}
	}
}

// texts returns the texts of complaints without duplicates.
func texts(all []complaint) []string {
	words := make(map[string]bool)
	for _, c := range all {
		words[c.text] = true
	}
	return slices.SortedFunc(maps.Keys(words), strings.Compare)
}
