//go:build unix

package operate

import (
	"context"
	"io"
	"os"
	"os/signal"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/cajun-go/cajun/internal/sleep"
)

// whileRead returns a context that ends with errNoReader if out is a pipe whose reader has ended. Otherwise a script that waits with
// grep -m 1 for the last result would hang, because no further write fails. Until stop, such a write does not kill the process.
func whileRead(ctx context.Context, out io.Writer) (_ context.Context, stop func()) {
	file, ok := out.(*os.File)
	if !ok {
		return ctx, func() {}
	}
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, unix.SIGPIPE)
	ctx, cancel := context.WithCancelCause(ctx)
	ends := []unix.PollFd{{Fd: int32(file.Fd())}}
	var looking sync.WaitGroup
	looking.Go(func() {
		for sleep.For(ctx, 100*time.Millisecond) {
			if _, err := unix.Poll(ends, 0); err == nil && ends[0].Revents&(unix.POLLERR|unix.POLLHUP) != 0 {
				cancel(errNoReader)
			}
		}
	})
	return ctx, func() {
		cancel(nil)
		looking.Wait()
		signal.Stop(signals)
	}
}
