package memory

import (
	"io/fs"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// A Gauge measures the memory of the process. A Keeper never calls Read twice at the same time.
type Gauge interface {
	Read() Reading
	// Collect runs a garbage collection, and waits for it. If release is true, it also returns the free memory to the system.
	Collect(release bool)
}

// A Reading describes the memory of the process. Sizes are in bytes.
type Reading struct {
	// GoLimit is GOMEMLIMIT, and CgroupLimit the limit of the cgroup. 0 means no limit.
	GoLimit, CgroupLimit int64
	// Percent is GOGC, and negative if that is off.
	Percent int64
	// Cycles counts the garbage collections. Live is the heap that the latest one has left. Heap is the present heap, with its garbage.
	Cycles     uint64
	Live, Heap int64
	// Allocated is the sum of all allocations so far.
	Allocated int64
	// Free is the memory that the runtime keeps for the heap to grow. Runtime is its other memory, such as the stacks.
	Free, Runtime int64
	// Code is the memory of the program's file. Foreign is memory that the runtime does not know, such as that of C code.
	Code, Foreign int64
}

// ProcessGauge returns the gauge of this process. root is the root of the file system.
func ProcessGauge(root fs.FS) Gauge {
	return &process{root: root, files: cgroupFiles(root), samples: []metrics.Sample{
		goLimit:  {Name: "/gc/gomemlimit:bytes"},
		percent:  {Name: "/gc/gogc:percent"},
		cycles:   {Name: "/gc/cycles/total:gc-cycles"},
		live:     {Name: "/gc/heap/live:bytes"},
		objects:  {Name: "/memory/classes/heap/objects:bytes"},
		allocs:   {Name: "/gc/heap/allocs:bytes"},
		free:     {Name: "/memory/classes/heap/free:bytes"},
		unused:   {Name: "/memory/classes/heap/unused:bytes"},
		released: {Name: "/memory/classes/heap/released:bytes"},
		total:    {Name: "/memory/classes/total:bytes"},
	}}
}

// The places of the runtime's metrics in process.samples.
const (
	goLimit = iota
	percent
	cycles
	live
	objects
	allocs
	free
	unused
	released
	total
)

const (
	// filePeriod is how long the values from files are used.
	filePeriod = time.Second
	// maxCode bounds Reading.Code. More pages of files belong to mapped data, which the system can take back at any time.
	maxCode = 32 << 20
)

type process struct {
	root    fs.FS
	files   []string
	samples []metrics.Sample
	// latest has the values from files, which were read at filesRead.
	latest    Reading
	filesRead time.Time
}

// Read implements Gauge.
func (p *process) Read() Reading {
	metrics.Read(p.samples)
	value := func(i int) int64 { return int64(p.samples[i].Value.Uint64()) }
	r := &p.latest
	mapped := value(total) - value(released)
	r.GoLimit = value(goLimit)
	if r.GoLimit == math.MaxInt64 {
		r.GoLimit = 0
	}
	r.Percent, r.Cycles, r.Live, r.Heap = value(percent), uint64(value(cycles)), value(live), value(objects)
	r.Allocated, r.Free = value(allocs), value(free)+value(unused)
	r.Runtime = mapped - r.Heap - r.Free
	if time.Since(p.filesRead) >= filePeriod {
		p.filesRead, r.CgroupLimit = time.Now(), cgroupLimit(p.root, p.files)
		ofFiles, others := residentPages(p.root)
		page := int64(os.Getpagesize())
		r.Code, r.Foreign = min(ofFiles*page, maxCode), max(0, others*page-mapped)
	}
	return *r
}

// Collect implements Gauge.
func (*process) Collect(release bool) {
	if release {
		debug.FreeOSMemory()
	} else {
		runtime.GC()
	}
}
