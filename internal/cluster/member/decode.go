package member

import (
	"cmp"
	"math"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
)

// decoder decodes the records of members for a View. Every node decodes every record of its cluster, and most nodes
// host the same kinds. So the decoder remembers the kinds of earlier records, and decodes the few other fields by hand.
// It passes unusual records to Decode.
//
// With Decode alone, the view of 200 members with 20 kinds takes 2.4 MB instead of 60 KB in each node, and 200 nodes
// with two kinds in one process (BenchmarkStartNodes in bench) take about twice the processor time to start and stop.
type decoder struct {
	// hosted contains Kinds, Schemas, Features, Services, Internal and Version. The key is their encoded fields.
	hosted map[string]*Member
	// common collects the encoded fields that are the key in hosted. The slice text collects the bytes of all other
	// texts, so that they need only one allocation.
	common, text []byte
	parts        []part
}

// part is a text of n bytes for one field.
type part struct {
	to *string
	n  int
}

// maxHosted is the maximum number of different sets of kinds that a decoder remembers.
const maxHosted = 64

// The numbers of the fields of statev1.Member.
const (
	fieldSession protowire.Number = 1 + iota
	fieldName
	fieldAddress
	fieldGateway
	fieldKinds
	fieldVersion
	fieldPhase
	fieldWeight
	fieldClientOnly
	fieldInternal
	fieldProcess
	fieldProtocol
	_ // paused is rare
	fieldDatabases
)

// decode is like Decode, but the members share Kinds, Schemas, Features, Services and Internal.
func (d *decoder) decode(session string, e metadata.Entry) (*Member, error) {
	m := &Member{Session: session, Created: e.Created, Modified: e.Modified, Lease: e.Lease}
	usual := d.scan(m, e.Value)
	if same := d.hosted[string(d.common)]; usual && same != nil && !(m.ClientOnly && len(same.Kinds) > 0) {
		m.Kinds = same.Kinds
		m.Schemas = same.Schemas
		m.Features = same.Features
		m.Services = same.Services
		m.Internal = same.Internal
		m.Version = same.Version
		text := string(d.text)
		for _, p := range d.parts {
			*p.to, text = text[:p.n], text[p.n:]
		}
		m.Protocol = cmp.Or(m.Protocol, protocol.Unnumbered)
		return m, nil
	}
	decoded, err := Decode(session, e)
	if err != nil || !usual {
		return &decoded, err
	}
	if d.hosted == nil || len(d.hosted) >= maxHosted {
		d.hosted = make(map[string]*Member)
	}
	d.hosted[string(d.common)] = &Member{Kinds: decoded.Kinds, Schemas: decoded.Schemas, Features: decoded.Features,
		Services: decoded.Services, Internal: decoded.Internal, Version: decoded.Version}
	return &decoded, nil
}

// scan splits a record into d.common, d.text and the numeric fields of m. It returns false if Decode must decode the
// record.
func (d *decoder) scan(m *Member, record []byte) bool {
	d.common = d.common[:0]
	d.text = d.text[:0]
	d.parts = d.parts[:0]
	required := 1<<fieldSession | 1<<fieldPhase
	for len(record) > 0 {
		number, kind, tag := protowire.ConsumeTag(record)
		if tag < 0 {
			return false
		}
		size := protowire.ConsumeFieldValue(number, kind, record[tag:])
		if size < 0 {
			return false
		}
		field := record[:tag+size]
		record = record[len(field):]
		if !d.take(m, number, kind, field, field[tag:]) {
			return false
		}
		required &^= 1 << number
	}
	return required == 0
}

// take handles one field. field includes the tag, and value does not.
func (d *decoder) take(m *Member, number protowire.Number, kind protowire.Type, field, value []byte) bool {
	switch number {
	case fieldKinds, fieldVersion, fieldInternal:
		d.common = append(d.common, field...)
		return true
	case fieldSession:
		text, n := protowire.ConsumeString(value)
		return kind == protowire.BytesType && n >= 0 && text == m.Session
	case fieldName:
		return d.takeText(&m.Name, kind, value)
	case fieldAddress:
		return d.takeText(&m.Address, kind, value)
	case fieldGateway:
		return d.takeText(&m.Gateway, kind, value)
	case fieldProcess:
		return d.takeText(&m.Process, kind, value)
	case fieldPhase:
		v, _ := protowire.ConsumeVarint(value)
		phase := statev1.MemberPhase(v)
		m.Draining = phase == statev1.MemberPhase_MEMBER_PHASE_DRAINING
		m.Joining = phase == statev1.MemberPhase_MEMBER_PHASE_JOINING
		return kind == protowire.VarintType && (m.Draining || m.Joining || phase == statev1.MemberPhase_MEMBER_PHASE_UP)
	case fieldWeight:
		v, _ := protowire.ConsumeFixed64(value)
		m.Weight = math.Float64frombits(v)
		return kind == protowire.Fixed64Type && m.Weight >= 0 && !math.IsInf(m.Weight, 0)
	case fieldClientOnly:
		v, _ := protowire.ConsumeVarint(value)
		m.ClientOnly = v != 0
		return kind == protowire.VarintType
	case fieldProtocol:
		v, _ := protowire.ConsumeVarint(value)
		m.Protocol = protocol.Version(v)
		return kind == protowire.VarintType
	case fieldDatabases:
		v, _ := protowire.ConsumeVarint(value)
		m.Databases = uint32(v)
		return kind == protowire.VarintType
	}
	return false
}

func (d *decoder) takeText(to *string, kind protowire.Type, value []byte) bool {
	text, n := protowire.ConsumeBytes(value)
	d.parts, d.text = append(d.parts, part{to, len(text)}), append(d.text, text...)
	return kind == protowire.BytesType && n >= 0 && utf8.Valid(text)
}
