package inspect

import (
	"iter"
	"sync"
)

// readAhead returns the results of read for a list, in order and with their positions. It reads groups of up to most elements at the
// same time, so that their loads share requests to the store. The first group has one element, and each next one twice as many. So
// a loop that ends early has read less than twice what it has used.
func readAhead[T, R any](list []T, most int, read func(T) R) iter.Seq2[int, R] {
	return func(yield func(int, R) bool) {
		for done := 0; done < len(list); {
			results := make([]R, min(done+1, most, len(list)-done))
			var reads sync.WaitGroup
			for i := range results {
				reads.Go(func() { results[i] = read(list[done+i]) })
			}
			reads.Wait()

			for _, result := range results {
				if !yield(done, result) {
					return
				}
				done++
			}
		}
	}
}
