package seed

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// fake is a test that records its log.
type fake struct {
	testing.TB
	name     string
	failed   bool
	log      string
	cleanups []func()
}

func (f *fake) Helper()                           {}
func (f *fake) Name() string                      { return f.name }
func (f *fake) Failed() bool                      { return f.failed }
func (f *fake) Cleanup(c func())                  { f.cleanups = append(f.cleanups, c) }
func (f *fake) Logf(format string, args ...any)   { f.log += fmt.Sprintf(format, args...) }
func (f *fake) Fatalf(format string, args ...any) { f.failed = true; f.Logf(format, args...) }

func TestRange(t *testing.T) {
	for setting, want := range map[string][]uint64{"": {0, 1, 2}, "17": {17, 18, 19}, "18446744073709551615": {1<<64 - 1, 0, 1}} {
		t.Setenv(variable, setting)
		if got := slices.Collect(Range(t, 3)); !slices.Equal(got, want) {
			t.Errorf("%s=%s gives the seeds %v, want %v", variable, setting, got, want)
		}
	}
}

func TestInvalidSeed(t *testing.T) {
	for _, setting := range []string{"-1", "0x10", "new", "18446744073709551616"} {
		t.Setenv(variable, setting)
		f := new(fake)
		First(f)
		if !f.failed || !strings.Contains(f.log, variable+"="+setting) {
			t.Errorf("%s=%s: the test has failed: %v, with the log %q", variable, setting, f.failed, f.log)
		}
	}
}

func TestForFollowsSeedAndName(t *testing.T) {
	draw := func(setting, name string) uint64 {
		t.Setenv(variable, setting)
		return For(&fake{name: name}).Uint64()
	}
	first := draw("", "a")
	again := draw("", "a")
	otherSeed := draw("1", "a")
	otherName := draw("", "b")
	if first != again || first == otherSeed || first == otherName {
		t.Errorf("the numbers are %d and %d, with another seed %d, and with another name %d", first, again, otherSeed, otherName)
	}
}

// counter is a source that lets other goroutines run in the middle of a draw.
type counter struct{ n uint64 }

func (c *counter) Uint64() uint64 {
	next := c.n + 1
	runtime.Gosched()
	c.n = next
	return next
}

// TestConcurrentUse checks that no two goroutines get the same number. The race detector also checks the generator of New.
func TestConcurrentUse(t *testing.T) {
	const goroutines, each = 4, 100
	source := &locked{source: new(counter)}
	random := New(1, 2)
	var all sync.WaitGroup
	for range goroutines {
		all.Go(func() {
			for range each {
				random.Uint64()
				source.Uint64()
			}
		})
	}
	all.Wait()
	if drawn := source.Uint64() - 1; drawn != goroutines*each {
		t.Errorf("%d draws have got %d different numbers", goroutines*each, drawn)
	}
}

func TestFailureLogsCommand(t *testing.T) {
	t.Setenv(variable, "17")
	t.Setenv("CAJUN_TESTS", "all")
	t.Setenv("CAJUN_ROUNDS", "")
	t.Setenv("CAJUN_NEUTRAL", "")
	for _, failed := range []bool{false, true} {
		f := &fake{name: "TestA/it's_(1)", failed: failed}
		First(f)
		for _, cleanup := range f.cleanups {
			cleanup()
		}
		hasCommand := strings.Contains(f.log, ": CAJUN_TESTS=all CAJUN_SEED=17 go test -C '") &&
			strings.HasSuffix(f.log, ` -run '^TestA$/^it'\''s_\(1\)$'`)
		if hasCommand != failed {
			t.Errorf("the test has failed: %v, and logs %q", failed, f.log)
		}
	}
}
