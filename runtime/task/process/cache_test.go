package process

import "testing"

func TestCacheDropsOldestCode(t *testing.T) {
	s := New(Config{Places: NewPlaces()})
	cache := &s.Places.Cache
	var all []*Process
	for range 4 {
		p := &Process{Processes: s}
		p.parking.kept = &kept{process: p, size: 10}
		cache.add(p.parking.kept)
		all = append(all, p)
	}
	all[1].dropKept()

	if freed := cache.shrink(25); freed != 10 || all[0].parking.kept != nil || all[2].parking.kept == nil {
		t.Errorf("%d bytes are freed, want those of the oldest code", freed)
	}
	all[3].run = new(Run)
	if freed := cache.Clear(); freed != 20 || all[2].parking.kept != nil {
		t.Errorf("%d bytes are freed, want 20", freed)
	}
	if all[3].parking.kept == nil {
		t.Error("a run has lost the code that it has claimed")
	}
}
