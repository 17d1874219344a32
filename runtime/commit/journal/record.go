package journal

import "google.golang.org/protobuf/encoding/protowire"

// The numbers of fields of statev1.ActorRecord, and of statev1.IndexEntry.
const (
	commitIDField, stateField, indexField, usedField, apartField = 1, 2, 3, 4, 20
	entryIndexField, entryValueField                             = 1, 2
)

// encodeRecord returns what proto.Marshal makes of Actor.record, without the state if that is in a row. It needs one allocation, which
// has room for the birth and the callers.
func (a *Actor) encodeRecord(id, encoded []byte, used int64) []byte {
	const entryOverhead = 9
	entries := a.index.entries(encoded)
	record := make([]byte, 0, a.bytesWithoutCallers(encoded)+len(entries)*entryOverhead+a.recordedBytes())

	isApart := a.isApart(encoded)
	record = appendField(record, commitIDField, id)
	if !isApart {
		record = appendField(record, stateField, encoded)
	}
	for _, e := range entries {
		var buffer [128]byte
		entry := appendField(appendField(buffer[:0], entryIndexField, e.Index), entryValueField, e.Value)
		record = protowire.AppendBytes(protowire.AppendTag(record, indexField, protowire.BytesType), entry)
	}
	if used != 0 {
		record = protowire.AppendVarint(protowire.AppendTag(record, usedField, protowire.VarintType), uint64(used))
	}
	if isApart {
		record = protowire.AppendVarint(protowire.AppendTag(record, apartField, protowire.VarintType), 1)
	}
	return record
}

// appendField appends a field of bytes or text, unless it is empty.
func appendField[T string | []byte](message []byte, field protowire.Number, value T) []byte {
	if len(value) == 0 {
		return message
	}
	message = protowire.AppendTag(message, field, protowire.BytesType)
	return append(protowire.AppendVarint(message, uint64(len(value))), value...)
}
