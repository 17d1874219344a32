// Package seed gives random tests their seeds. Without a setting they are the same in each run. The environment variable
// CAJUN_SEED, a decimal number, selects others. A test that fails logs the command that repeats its choices.
//
// A seed does not fix the order of goroutines, so a failure may need -count to come back.
package seed

import (
	"fmt"
	"hash/fnv"
	"iter"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

const variable = "CAJUN_SEED"

// First returns the value of CAJUN_SEED, or 0 if it has none.
func First(t testing.TB) uint64 {
	t.Helper()
	var first uint64
	if text := os.Getenv(variable); text != "" {
		var err error
		first, err = strconv.ParseUint(text, 10, 64)
		if err != nil {
			t.Fatalf("%s=%s: use a decimal number from 0 to 2^64-1", variable, text)
		}
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("to repeat the random choices: %s", command(t.Name(), first))
		}
	})
	return first
}

// Range returns the n seeds of a search, which begin at [First].
func Range(t testing.TB, n int) iter.Seq[uint64] {
	t.Helper()
	first := First(t)
	return func(yield func(uint64) bool) {
		for i := range n {
			if !yield(first + uint64(i)) {
				return
			}
		}
	}
}

// Random is a generator that is safe for concurrent use.
type Random struct{ *rand.Rand }

// For returns a generator that follows from [First] and the name of the test. Each call begins the same numbers anew.
func For(t testing.TB) Random {
	t.Helper()
	name := fnv.New64a()
	name.Write([]byte(t.Name()))
	return New(First(t), name.Sum64())
}

// New returns a generator for a seed that the caller already has. Each stream has other numbers.
func New(seed, stream uint64) Random {
	return Random{rand.New(&locked{source: rand.NewPCG(seed, stream)})}
}

// Below returns a duration that is less than limit, which must be positive.
func (r Random) Below(limit time.Duration) time.Duration {
	return time.Duration(r.Int64N(int64(limit)))
}

type locked struct {
	mu     sync.Mutex
	source rand.Source
}

func (l *locked) Uint64() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.source.Uint64()
}

// command returns the command that runs a test with the settings that decide its choices.
func command(test string, first uint64) string {
	var words []string
	for _, name := range []string{"CAJUN_TESTS", "CAJUN_ROUNDS", "CAJUN_NEUTRAL"} { // of the packages thorough and neutral
		if value := os.Getenv(name); value != "" {
			words = append(words, name+"="+value)
		}
	}
	words = append(words, fmt.Sprint(variable, "=", first), "go test")
	if folder, err := os.Getwd(); err == nil {
		words = append(words, "-C", Quote(folder))
	}
	return strings.Join(append(append(words, BuildFlags()...), "-run", Quote(Pattern(test))), " ")
}

// BuildFlags returns the flags with which go test builds the present program again.
func BuildFlags() (flags []string) {
	if build, ok := debug.ReadBuildInfo(); ok {
		for _, s := range build.Settings {
			if s.Key == "-tags" || s.Key == "-race" {
				flags = append(flags, s.Key+"="+s.Value)
			}
		}
	}
	return flags
}

// Pattern returns the value of -run that selects one test.
func Pattern(test string) string {
	return "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
}

// Quote makes a text one word of a shell.
func Quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
