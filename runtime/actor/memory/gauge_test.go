package memory

import (
	"log/slog"
	"os"
	"runtime/debug"
	"strings"
	"testing"
	"testing/fstest"
)

// TestCgroupLimit checks the files of both versions of cgroups, on hosts and in containers.
func TestCgroupLimit(t *testing.T) {
	const v2 = "30 24 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw\n"
	v1 := func(top string) string {
		return "37 36 0:33 / /sys/fs/cgroup/cpu rw - cgroup cgroup rw,cpu\n40 36 0:36 " + top + " /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory\n"
	}
	for name, c := range map[string]struct {
		cgroup, mounts string
		files          map[string]string
		want           int64
	}{
		"no files":        {},
		"v2 container":    {"0::/\n", v2, map[string]string{"memory.max": "1000\n", "memory.high": "max\n"}, 1000},
		"v2 max":          {"0::/a\n", v2, map[string]string{"a/memory.max": "max\n"}, 0},
		"v2 high":         {"0::/a\n", v2, map[string]string{"a/memory.max": "1000\n", "a/memory.high": "900\n"}, 900},
		"v2 parent":       {"0::/a/b:c/d\n", v2, map[string]string{"a/b:c/d/memory.max": "3000\n", "a/b:c/memory.max": "2000\n", "a/e/memory.max": "1"}, 2000},
		"v2 outside":      {"0::/../b\n", v2, map[string]string{"memory.max": "1000\n"}, 0},
		"v2 with a space": {"0::/\n", `1 1 0:1 / /sys/fs/cgroup/a\040b rw - cgroup2 none rw`, map[string]string{"a b/memory.max": "1000"}, 1000},
		"v1 host":         {"5:cpu:/x\n4:memory:/a/b\n0::/\n", v1("/"), map[string]string{"memory/a/memory.limit_in_bytes": "1000\n"}, 1000},
		"v1 container":    {"4:memory:/docker/a\n", v1("/docker/a"), map[string]string{"memory/memory.limit_in_bytes": "1000\n"}, 1000},
		"v1 other cgroup": {"4:memory:/docker/ab\n", v1("/docker/a"), map[string]string{"memory/memory.limit_in_bytes": "1000\n"}, 0},
		"v1 unlimited":    {"4:memory:/\n", v1("/"), map[string]string{"memory/memory.limit_in_bytes": "9223372036854771712\n"}, 0},
		"v1 hidden parent": {"4:memory:/task/a\n", v1("/task/a"), map[string]string{"memory/memory.limit_in_bytes": "2000\n",
			"memory/memory.stat": "rss 5\nhierarchical_memory_limit 1000\nhierarchical_memsw_limit 3000\n"}, 1000},
		"v1 unlimited parent": {"4:memory:/\n", v1("/"), map[string]string{"memory/memory.stat": "hierarchical_memory_limit 9223372036854771712\n"}, 0},
		"garbled":             {"0\n::\n0::/\n", "- - -\n" + v2, map[string]string{"memory.max": "-5"}, 0},
	} {
		root := fstest.MapFS{"proc/self/cgroup": {Data: []byte(c.cgroup)}, "proc/self/mountinfo": {Data: []byte(c.mounts)}}
		for file, text := range c.files {
			root["sys/fs/cgroup/"+file] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := ProcessGauge(root).Read().CgroupLimit; got != c.want {
			t.Errorf("%s: the limit is %d, want %d", name, got, c.want)
		}
	}
}

// fixedGauge always has one reading.
type fixedGauge Reading

func (g fixedGauge) Read() Reading { return Reading(g) }
func (fixedGauge) Collect(bool)    {}

func TestLimitIsLogged(t *testing.T) {
	for want, g := range map[string]fixedGauge{`limit_mib=512 source="the cgroup"`: {CgroupLimit: 512 << 20}, "no memory limit": {}} {
		var log strings.Builder
		New(Config{Gauge: g, Logger: slog.New(slog.NewTextHandler(&log, nil))})
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log is %q, want %q", log.String(), want)
		}
	}
}

// TestProcessGauge checks that the gauge follows the settings of the runtime.
func TestProcessGauge(t *testing.T) {
	g := ProcessGauge(fstest.MapFS{"proc/self/statm": {Data: []byte("9000000 1000100 100 1 0 1 0\n")}})
	before := g.Read()
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(1 << 40))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	g.Collect(false)
	r := g.Read()
	if r.GoLimit != 1<<40 || r.Percent >= 0 || r.Cycles <= before.Cycles || r.Live <= 0 || r.Allocated < r.Live || r.Runtime <= 0 ||
		r.Code != 100*int64(os.Getpagesize()) || r.Foreign < 3<<30 {
		t.Errorf("the reading is %+v", r)
	}
}

// TestMarksLeaveRoomForGarbage checks that the collector's goal is below a limit that it does not know.
func TestMarksLeaveRoomForGarbage(t *testing.T) {
	const limit = 1 << 30
	for _, percent := range []int64{0, 25, 100, 400} {
		r := Reading{CgroupLimit: limit, GoLimit: 2 * limit, Percent: percent, Runtime: 50 << 20, Code: 30 << 20, Foreign: 100 << 20}
		m := marksOf(r, 3*limit)
		peak := m.most/100*(100+percent) + r.Runtime + r.Code + r.Foreign
		if m.limit != limit || peak > limit || m.keep <= 0 || m.keep >= m.most || m.most >= m.ceiling {
			t.Errorf("with GOGC=%d, the marks %+v let the process grow to %d", percent, m, peak)
		}
	}
}
