package input

import (
	"io"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectgzip"

	"github.com/cajun-go/cajun/internal/budget"
)

// inflaterBytes is the memory of a reader for gzip.
const inflaterBytes = 48 << 10

// Gzip returns Connect's compressor, which charges what it decompresses. The codec takes that over directly afterwards.
func Gzip(b *budget.Budget) connect.Compressor { return gzip{connectgzip.New(), b} }

type gzip struct {
	*connectgzip.Compressor
	budget *budget.Budget
}

// Decompress implements connect.Compressor. It gets no context, so it cannot charge the request.
func (g gzip) Decompress(from io.Reader) (io.ReadCloser, error) {
	r := &inflater{charge: g.budget.NewClient(nil).NewCharge()}
	err := r.charge.Add(inflaterBytes)
	if err == nil {
		r.from, err = g.Compressor.Decompress(from)
	}
	if err != nil {
		r.charge.Release()
		return nil, err
	}
	return r, nil
}

type inflater struct {
	from   io.ReadCloser
	charge budget.Charge
}

// Read implements io.Reader. Connect's buffer doubles when it is full, so each byte counts for the old buffer and for the new one.
func (r *inflater) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	if full := r.charge.Add(3 * int64(n)); full != nil {
		return 0, full
	}
	return n, err
}

// Close implements io.Closer.
func (r *inflater) Close() error {
	r.charge.Release()
	return r.from.Close()
}
