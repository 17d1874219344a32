package input

import (
	"net/http"

	"github.com/cajun-go/cajun/internal/budget"
)

// These are from RFC 9113.
const (
	preface        = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	frameHeadBytes = 9

	typeHeaders      = 0x1
	typeContinuation = 0x9
	flagEndHeaders   = 0x4
)

const (
	// fieldBytes is the memory of a decoded field without its text, in a list that grows by doubling. One byte can encode a field.
	fieldBytes = 80
	// maxFields is the most fields that the server keeps of a block. Those with the name Trailer have a limit of their own.
	maxFields = 2 * http.DefaultMaxHeaderValueCount
)

// frames follows the frames that the server reads from a connection of HTTP/2, and charges what it keeps of them. It does nothing for
// HTTP/1.1. Only the reader of the connection uses it.
//
// A header block with the headers or trailers of a request usually fits into one frame, and needs only the buffer for that. The server
// decodes a longer one frame by frame, and no handler sees it before its end. So it is idle even if the connection has running requests, and
// its eviction closes the connection.
type frames struct {
	maxHeader int64
	// buffers is a charge of the connection, and idle one of a client that always waits.
	buffers, idle budget.Charge

	// matched is the length of the preface so far. isOther is set if the connection has begun with something else.
	matched int
	isOther bool
	// head has the first headLength bytes of the present frame, and rest counts the missing bytes of its payload.
	head       [frameHeadBytes]byte
	headLength int
	rest       int

	// block counts the bytes of an unfinished block of several frames.
	block int64
	// The server never shrinks its buffers. frameBuffer is the part of one that exceeds freeHeader. decoderBuffer has a field that
	// continues in the next frame, and settled is the part of it that buffers has.
	frameBuffer, decoderBuffer, settled int64
	// idleBytes is what idle has.
	idleBytes int64
}

// follow takes the next bytes of the connection, after TLS has decrypted them.
func (f *frames) follow(data []byte) {
	for len(data) > 0 && !f.isOther {
		switch {
		case f.matched < len(preface):
			data = f.followPreface(data)
		case f.headLength < frameHeadBytes:
			data = f.followHead(data)
		default:
			data = f.followPayload(data)
		}

		if f.headLength == frameHeadBytes && f.rest == 0 {
			f.endFrame()
		}
	}
}

func (f *frames) followPreface(data []byte) (after []byte) {
	n := min(len(data), len(preface)-f.matched)
	f.isOther = string(data[:n]) != preface[f.matched:f.matched+n]
	f.matched += n
	return data[n:]
}

func (f *frames) followHead(data []byte) (after []byte) {
	n := copy(f.head[f.headLength:], data)
	f.headLength += n
	if f.headLength < frameHeadBytes {
		return nil
	}

	f.rest = int(f.head[0])<<16 | int(f.head[1])<<8 | int(f.head[2])
	needed := int64(min(f.rest, maxFrame) - freeHeader) // the server refuses larger frames
	if needed > f.frameBuffer {
		f.buffers.Force(needed - f.frameBuffer)
		f.frameBuffer = needed
	}
	return data[n:]
}

func (f *frames) followPayload(data []byte) (after []byte) {
	n := min(len(data), f.rest)
	f.rest -= n

	isInLongBlock := f.frameType() == typeContinuation || (f.frameType() == typeHeaders && !f.endsBlock())
	if isInLongBlock {
		f.block += int64(n)
		// A name and a value can each have maxHeader bytes, and the buffer grows by doubling.
		f.decoderBuffer = max(f.decoderBuffer, 2*min(f.block, 2*f.maxHeader+maxFrame))
		f.chargeIdle()
	}
	return data[n:]
}

// endFrame ends a block with its last frame. The decoder's buffer then belongs to the connection, whose requests protect it from eviction.
// If the budget has no room for that, it stays idle until the end of a later block.
func (f *frames) endFrame() {
	f.headLength = 0
	if !f.endsBlock() || f.idleBytes == 0 {
		return
	}

	f.block = 0
	f.idle.Release()
	f.idleBytes = 0
	if f.buffers.KeepLarge(f.decoderBuffer-f.settled) == nil {
		f.settled = f.decoderBuffer
	}
	f.chargeIdle()
}

// chargeIdle charges the growth of the unfinished block and of the decoder's buffer.
func (f *frames) chargeIdle() {
	// Huffman's code less than doubles a text. The fields with the name Trailer can have maxHeader bytes besides the others.
	fields := 2*min(f.block, f.maxHeader) + fieldBytes*min(f.block, maxFields)
	needed := fields + f.decoderBuffer - f.settled
	if needed > f.idleBytes {
		f.idle.Force(needed - f.idleBytes)
		f.idleBytes = needed
	}
}

func (f *frames) frameType() byte { return f.head[3] }

func (f *frames) endsBlock() bool {
	isInBlock := f.frameType() == typeHeaders || f.frameType() == typeContinuation
	return isInBlock && f.head[4]&flagEndHeaders != 0
}
