package actor

import (
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
)

// TestRotation runs the sources a, b and c, whose runs take the given times. In each step, those of one word are due.
func TestRotation(t *testing.T) {
	const ms = time.Millisecond
	for name, test := range map[string]struct {
		costs [3]time.Duration
		due   []string
		want  string
	}{
		"quick runs alternate":        {[3]time.Duration{0, 1, leastCost}, []string{"abc", "abc", "abc", "abc", "abc", "abc"}, "abcabc"},
		"time is shared":              {[3]time.Duration{3 * ms, ms}, []string{"ab", "ab", "ab", "ab", "ab", "ab"}, "abbbab"},
		"no credit while idle":        {[3]time.Duration{ms, ms}, []string{"a", "a", "a", "ab", "ab", "ab"}, "aaabab"},
		"a new source is next":        {[3]time.Duration{ms, ms, ms}, []string{"ab", "ab", "abc"}, "abc"},
		"a lead has a bound":          {[3]time.Duration{time.Hour, maxLead / 2}, []string{"ab", "ab", "ab", "ab"}, "abba"},
		"a lead passes without a tie": {[3]time.Duration{2 * ms, ms}, []string{"a", "b", "b", "b", "ab"}, "abbba"},
	} {
		var r rotation[int]
		now := mono.Now()
		var got []byte
		for _, word := range test.due {
			s, _ := r.choose(len(test.costs), func(s int) bool { return strings.ContainsRune(word, rune('a'+s)) })
			r.begin(s, now)
			now = now.Add(test.costs[s])
			r.end(now)
			got = append(got, byte('a'+s))
		}
		if string(got) != test.want {
			t.Errorf("%s: the sources take turns as %s, want %s", name, got, test.want)
		}
	}
}
