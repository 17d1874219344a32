package member

import (
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/metadata"
)

// decoder decodes the records of members for a View. Every node decodes every record of its cluster, and most nodes
// host the same kinds. So the decoder decodes each set of kinds only once.
type decoder struct {
	// hosted contains Kinds, Schemas, Features and Internal. The key is their encoded fields.
	hosted map[string]Member
	// common contains these fields of the latest record, and own contains its other fields.
	common, own []byte
}

// maxHosted is the maximum number of different sets of kinds that a decoder remembers.
const maxHosted = 64

// The numbers of the fields of statev1.Member that describe kinds.
const fieldKinds, fieldInternal protowire.Number = 5, 10

// decode is like Decode, but the members share Kinds, Schemas, Features and Internal.
func (d *decoder) decode(session string, e metadata.Entry) (Member, error) {
	if !d.split(e.Value) {
		return Decode(session, e)
	}
	if same, known := d.hosted[string(d.common)]; known {
		own := e
		own.Value = d.own
		if m, err := Decode(session, own); err == nil && !(m.ClientOnly && len(same.Kinds) > 0) {
			m.Kinds, m.Schemas, m.Features, m.Internal = same.Kinds, same.Schemas, same.Features, same.Internal
			if m.Protocol == 0 {
				m.Protocol = m.olderProtocol()
			}
			return m, nil
		}
	}
	m, err := Decode(session, e)
	if err == nil {
		if d.hosted == nil || len(d.hosted) >= maxHosted {
			d.hosted = make(map[string]Member)
		}
		d.hosted[string(d.common)] = m
	}
	return m, err
}

// split divides a record into d.common and d.own. It returns false if the record is damaged.
func (d *decoder) split(record []byte) bool {
	d.common, d.own = d.common[:0], d.own[:0]
	for len(record) > 0 {
		number, _, size := protowire.ConsumeField(record)
		switch {
		case size < 0:
			return false
		case number == fieldKinds, number == fieldInternal:
			d.common = append(d.common, record[:size]...)
		default:
			d.own = append(d.own, record[:size]...)
		}
		record = record[size:]
	}
	return true
}
