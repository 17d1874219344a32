//go:build slow

package spool

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readAll(next func() ([]byte, []byte, error)) (all [][2]string, _ error) {
	for {
		key, value, err := next()
		if errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return all, err
		}
		all = append(all, [2]string{string(key), string(value)})
	}
}

func TestSortIsStableInBoundedMemory(t *testing.T) {
	random := rand.New(rand.NewPCG(seed.First(t), 0))
	for _, memory := range []int{1, 100, 1000, sortMemory} {
		for _, count := range []int{0, 1, 7, 300} {
			s := &Sorter{folder: t.TempDir(), memory: memory, fanIn: 3}
			var want [][2]string
			for i := range count {
				record := [2]string{strings.Repeat("ab"[i%2:], random.IntN(4)), strings.Repeat(fmt.Sprint(i), random.IntN(4))}
				want = append(want, record)
				must(t, s.Add([]byte(record[0]), []byte(record[1])))
				if len(s.entries) > 1 && len(s.data)+len(s.entries)*entrySize > memory {
					t.Fatalf("%d records are in %d bytes of memory", len(s.entries), memory)
				}
			}
			must(t, s.Sort(t.Context()))
			if s.merge != nil && len(s.merge.heap) > 3 {
				t.Errorf("%d runs are merged at once", len(s.merge.heap))
			}
			got, err := readAll(s.Next)
			must(t, errors.Join(err, s.Close(), s.Close()))
			slices.SortStableFunc(want, func(a, b [2]string) int { return cmp.Compare(a[0], b[0]) })
			if !slices.Equal(got, want) {
				t.Errorf("%d bytes of memory: got %q, want %q", memory, got, want)
			}
			if left, _ := os.ReadDir(s.folder); len(left) > 0 {
				t.Errorf("the folder still has %v", left)
			}
		}
	}
}

func TestSortEndsWithItsContext(t *testing.T) {
	s := &Sorter{folder: t.TempDir(), memory: 1, fanIn: 2}
	for range 5 {
		must(t, s.Add([]byte("k"), nil))
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Sort(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("Sort returned %v", err)
	}
	if _, _, err := s.Next(); err == nil || errors.Is(err, io.EOF) {
		t.Errorf("Next returned %v", err)
	}
	must(t, s.Close())
}

func TestFileIsReadFromEachOffset(t *testing.T) {
	path := filepath.Join(t.TempDir(), "plan")
	must(t, os.WriteFile(path, []byte("earlier"), 0o644))
	w, err := Create(path)
	must(t, err)
	want := [][2]string{{"a", "1"}, {"", ""}, {"b", strings.Repeat("x", 3*bufferSize)}, {"c", "3"}}
	offsets := []int64{0}
	for _, record := range want {
		must(t, w.Add([]byte(record[0]), []byte(record[1])))
		offsets = append(offsets, w.Offset())
	}
	must(t, w.Close())
	if info, _ := os.Stat(path); runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("the file has the mode %v", info.Mode())
	}
	for i, offset := range offsets {
		r, err := Open(path, offset)
		must(t, err)
		got, err := readAll(r.Next)
		must(t, errors.Join(err, r.Close()))
		if !slices.Equal(got, want[i:]) || r.Offset() != w.Offset() {
			t.Errorf("from %d: %d records up to %d", offset, len(got), r.Offset())
		}
	}
	for cut := range int64(3) {
		must(t, os.Truncate(path, w.Offset()-cut-1))
		r, err := Open(path, 0)
		must(t, err)
		if _, err := readAll(r.Next); !errors.Is(err, ErrDamaged) {
			t.Errorf("a file without its last %d bytes gives %v", cut+1, err)
		}
		must(t, r.Close())
	}
}
