// Package spool keeps records of a key and a value on disk, and sorts them there. So the memory of an import does not grow with its file.
// Only the owner can read the files.
package spool

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

const (
	// MaxKey is the most bytes of a key.
	MaxKey = 64 << 10
	// MaxValue is the most bytes of a value.
	MaxValue = 256 << 20

	bufferSize = 64 << 10
)

// ErrDamaged means that a file ends inside a record, or has something else than records.
var ErrDamaged = errors.New("a temporary file of the import is damaged")

func checkSizes(key, value []byte) error {
	if len(key) > MaxKey || len(value) > MaxValue {
		return fmt.Errorf("a record has a key of %d bytes and a value of %d bytes, and the limits are %d and %d", len(key), len(value), MaxKey, MaxValue)
	}
	return nil
}

// Writer appends records to a file. A record is the sizes of its key and its value as varints, and then both.
type Writer struct {
	file   *os.File
	out    *bufio.Writer
	offset int64
	head   [2 * binary.MaxVarintLen64]byte
}

// Create returns the writer of an empty file. It replaces a file that has this path.
func Create(path string) (*Writer, error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}
	return newWriter(file), nil
}

func newWriter(file *os.File) *Writer {
	return &Writer{file: file, out: bufio.NewWriterSize(file, bufferSize)}
}

// Add appends a record. The caller may change both slices afterwards.
func (w *Writer) Add(key, value []byte) error {
	if err := checkSizes(key, value); err != nil {
		return err
	}
	head := binary.AppendUvarint(binary.AppendUvarint(w.head[:0], uint64(len(key))), uint64(len(value)))
	w.offset += int64(len(head) + len(key) + len(value))
	_, _ = w.out.Write(head) // the last write returns the first error
	_, _ = w.out.Write(key)
	_, err := w.out.Write(value)
	return err
}

// Offset returns the position of the next record, for Open.
func (w *Writer) Offset() int64 { return w.offset }

// Close writes all records to the disk, so that they survive a crash.
func (w *Writer) Close() error {
	return errors.Join(w.out.Flush(), w.file.Sync(), w.file.Close())
}

// Reader reads the records of a file in their order.
type Reader struct {
	file       *os.File
	in         *bufio.Reader
	offset     int64
	key, value []byte
	valueSize  int
}

// Open returns a reader that begins at 0, or at a result of Offset.
func Open(path string, offset int64) (*Reader, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err == nil && (offset < 0 || offset > info.Size()) {
		err = fmt.Errorf("%w: %s has %d bytes, so no record is at %d", ErrDamaged, path, info.Size(), offset)
	}
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return newReader(file, offset, info.Size()), nil
}

func newReader(file *os.File, from, to int64) *Reader {
	return &Reader{file: file, in: bufio.NewReaderSize(io.NewSectionReader(file, from, to-from), bufferSize), offset: from}
}

// Next returns the next record, or io.EOF. The slices are valid until the next call.
func (r *Reader) Next() (key, value []byte, err error) {
	if err := r.readKey(); err != nil {
		return nil, nil, err
	}
	r.value, err = r.read(r.value, r.valueSize)
	if err != nil {
		return nil, nil, err
	}
	return r.key, r.value, nil
}

// readKey reads a record up to its value.
func (r *Reader) readKey() error {
	head, err := r.in.Peek(2 * binary.MaxVarintLen32)
	if err != nil && (len(head) == 0 || !errors.Is(err, io.EOF)) {
		return err
	}
	keySize, n := binary.Uvarint(head)
	valueSize, m := binary.Uvarint(head[max(n, 0):])
	if n <= 0 || m <= 0 || keySize > MaxKey || valueSize > MaxValue {
		return ErrDamaged
	}
	_, _ = r.in.Discard(n + m) // Peek has seen them
	r.offset, r.valueSize = r.offset+int64(n+m), int(valueSize)
	r.key, err = r.read(r.key, int(keySize))
	return err
}

func (r *Reader) read(buffer []byte, size int) ([]byte, error) {
	buffer = slices.Grow(buffer[:0], size)[:size]
	_, err := io.ReadFull(r.in, buffer)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = ErrDamaged
	}
	r.offset += int64(size)
	return buffer, err
}

// Offset returns the position of the next record, for Open.
func (r *Reader) Offset() int64 { return r.offset }

// Close closes the file.
func (r *Reader) Close() error { return r.file.Close() }
