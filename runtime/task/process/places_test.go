package process

import "testing"

// TestPlaces checks that a process without a place gets one after the end of another.
func TestPlaces(t *testing.T) {
	p := NewPlaces()
	freed := 0
	free := func() { freed++ }
	for range MaxSteps {
		if !p.run(free) {
			t.Fatal("a process gets no place")
		}
	}
	for range 2 {
		if p.run(free) || freed > 0 {
			t.Error("more processes run than may")
		}
	}
	p.end()
	if freed != 1 || !p.run(free) || p.run(free) {
		t.Errorf("after one end, %d processes are woken", freed)
	}
}
