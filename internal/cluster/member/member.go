// Package member manages the membership of a cluster. A node joins with a Session, which is bound to a lease in the metadata
// store. A node that restarts gets a new session. The Session tells on every call whether the node may still act. A View
// contains the sessions of all members, and the members that others cannot reach. RemoveDead removes the session of a dead
// process.
package member

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
)

// Member is one session as stored in the metadata store. Do not modify its maps and slices, because snapshots
// share them.
type Member struct {
	// Session is the session's ID. A node that restarts gets a new session.
	Session string
	// Name is the name of the node for humans.
	Name string
	// Address is the address of the node's link, and Gateway is the address of its gateway. Both may be empty.
	Address, Gateway string
	// Kinds contains the sorted methods of each kind that the node can run. The key is the identity of the kind.
	Kinds map[string][]string
	// Schemas contains the names of the schemas in the metadata store. The key is the identity of the kind. Kinds
	// without a published schema are missing.
	Schemas map[string]string
	// Features contains the sorted features of the actors that the node stores, see package coverage. The key is the
	// identity of the kind. Kinds without stored state are missing.
	Features map[string][]string
	// Services says how the node declares its kinds, see declared.Published. The key is the identity of the kind.
	Services map[string]*statev1.ServiceSchema
	// Internal contains the sorted full names of services and methods that gateways do not serve. The kinds of this
	// node declare them.
	Internal []string
	// Version is the version of the framework that the node publishes. People get that of the method Release.
	Version string
	// Protocol is the protocol of the node. Join sets it. It is 0 if the record can be of V1 or of V2.
	Protocol protocol.Version
	// Draining is set if the node is handing over its shards and takes no new ones.
	Draining bool
	// Weight is the node's share of the shards relative to other nodes. 0 has the same meaning as 1.
	Weight float64
	// ClientOnly is set if the node only calls actors. It hosts no actors and never becomes the leader.
	ClientOnly bool
	// Joining is set if the node takes no shards yet, because the others have not reached it yet.
	Joining bool
	// Paused is set if the node runs no timers and delivers no stored messages.
	Paused bool
	// Databases is the number of databases of the node's state store if there are several, and otherwise 0.
	Databases uint32

	// Process identifies the node's process on its machine, for HasEnded. Join sets it. It is empty if the system does
	// not support it.
	Process string
	// Loopback identifies the node's loopback interface, for IsHiddenFrom. Join sets it. It is empty if it is unknown.
	Loopback string

	// Unreachable is the reason why a View considers the member unreachable for most others. It is empty for reachable
	// members. The stored record does not contain it.
	Unreachable string

	// Created and Modified are the revisions of the member key. Created identifies the session in conditions.
	Created, Modified int64
	// Lease is the lease to which the member key is bound.
	Lease metadata.LeaseID
}

// Hosts reports whether the node can run the kind with this identity. The node may still refuse new shards, see
// Draining.
func (m *Member) Hosts(kind string) bool {
	_, ok := m.Kinds[kind]
	return ok
}

// Knows reports whether the node can run this method of the kind. It returns true if the record does not contain the
// kind. Then only the node itself can tell.
func (m *Member) Knows(kind, method string) bool {
	methods, ok := m.Kinds[kind]
	if !ok {
		return true
	}
	_, found := slices.BinarySearch(methods, method)
	return found
}

// CheckProtocol returns an error if the node cannot work with this version. The protocol is unknown if the record cannot be read.
func (m *Member) CheckProtocol() error {
	if m.Protocol == 0 {
		return nil
	}
	return protocol.Check(m.Name, m.Protocol, "this one", protocol.Own)
}

// HasEnded reports whether the member's process ran on this machine and has ended. It returns false for members on
// other machines and in other containers.
func (m Member) HasEnded() bool { return m.Process != "" && hasEnded(m.Process) }

// Encode returns the stored form of m. It does not contain the revisions and the lease, because the store keeps them.
// Equal members have equal encodings.
func (m Member) Encode() ([]byte, error) {
	rec := &statev1.Member{
		Session:    m.Session,
		Name:       m.Name,
		Address:    m.Address,
		Gateway:    m.Gateway,
		Version:    m.Version,
		Phase:      statev1.MemberPhase_MEMBER_PHASE_UP,
		Weight:     m.Weight,
		ClientOnly: m.ClientOnly,
		Internal:   m.Internal,
		Process:    m.Process,
		Loopback:   m.Loopback,
		Protocol:   uint32(m.Protocol),
		Paused:     m.Paused,
		Databases:  m.Databases,
	}
	switch {
	case m.Draining:
		rec.Phase = statev1.MemberPhase_MEMBER_PHASE_DRAINING
	case m.Joining:
		rec.Phase = statev1.MemberPhase_MEMBER_PHASE_JOINING
	}
	for _, kind := range slices.Sorted(maps.Keys(m.Kinds)) {
		rec.Kinds = append(rec.Kinds, &statev1.HostedKind{Identity: kind, Methods: m.Kinds[kind], Schema: m.Schemas[kind],
			Features: m.Features[kind], Service: m.Services[kind]})
	}
	if err := checkRecord(rec); err != nil {
		return nil, fmt.Errorf("member: cannot store the record of session %q: %w", m.Session, err)
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(rec)
}

// Decode reads the record of a session from its entry. It refuses values that no version writes, but ignores fields
// that a newer version has added. With an error, it returns only Name and Protocol.
func Decode(session string, e metadata.Entry) (Member, error) {
	var rec statev1.Member
	err := proto.Unmarshal(e.Value, &rec)
	if err == nil {
		err = checkRecord(&rec)
	}
	if err == nil && rec.GetSession() != session {
		err = fmt.Errorf("it names the session %q", rec.GetSession())
	}
	if err != nil {
		return Member{Name: rec.GetName(), Protocol: protocol.Version(rec.GetProtocol())},
			fmt.Errorf("member: the record of session %q is damaged: %w", session, err)
	}
	m := Member{
		Session:    session,
		Name:       rec.GetName(),
		Address:    rec.GetAddress(),
		Process:    rec.GetProcess(),
		Loopback:   rec.GetLoopback(),
		Gateway:    rec.GetGateway(),
		Kinds:      make(map[string][]string, len(rec.GetKinds())),
		Version:    rec.GetVersion(),
		Draining:   rec.GetPhase() == statev1.MemberPhase_MEMBER_PHASE_DRAINING,
		Joining:    rec.GetPhase() == statev1.MemberPhase_MEMBER_PHASE_JOINING,
		Weight:     rec.GetWeight(),
		ClientOnly: rec.GetClientOnly(),
		Internal:   rec.GetInternal(),
		Protocol:   protocol.Version(rec.GetProtocol()),
		Paused:     rec.GetPaused(),
		Databases:  rec.GetDatabases(),
		Created:    e.Created,
		Modified:   e.Modified,
		Lease:      e.Lease,
	}
	for _, k := range rec.GetKinds() {
		m.Kinds[k.GetIdentity()] = k.GetMethods()
		if schema := k.GetSchema(); schema != "" {
			if m.Schemas == nil {
				m.Schemas = make(map[string]string)
			}
			m.Schemas[k.GetIdentity()] = schema
		}
		if k.GetService() != nil {
			if m.Services == nil {
				m.Services = make(map[string]*statev1.ServiceSchema)
			}
			m.Services[k.GetIdentity()] = k.GetService()
		}
		if len(k.GetFeatures()) > 0 {
			if m.Features == nil {
				m.Features = make(map[string][]string)
			}
			m.Features[k.GetIdentity()] = k.GetFeatures()
		}
	}
	m.Protocol = cmp.Or(m.Protocol, protocol.Unnumbered)
	return m, nil
}

func checkRecord(rec *statev1.Member) error {
	if rec.GetSession() == "" || strings.Contains(rec.GetSession(), "/") {
		return fmt.Errorf("the session name %q is invalid: it must not be empty or contain a slash", rec.GetSession())
	}
	switch rec.GetPhase() {
	case statev1.MemberPhase_MEMBER_PHASE_UP, statev1.MemberPhase_MEMBER_PHASE_DRAINING,
		statev1.MemberPhase_MEMBER_PHASE_JOINING:
	default:
		return fmt.Errorf("its phase %v is unknown", rec.GetPhase())
	}
	if w := rec.GetWeight(); w < 0 || math.IsNaN(w) || math.IsInf(w, 0) {
		return fmt.Errorf("its weight %v is not a finite number of 0 or more", w)
	}
	if rec.GetClientOnly() && len(rec.GetKinds()) > 0 {
		return errors.New("it is ClientOnly, but hosts kinds")
	}
	seen := make(map[string]bool, len(rec.GetKinds()))
	for _, k := range rec.GetKinds() {
		if k.GetIdentity() == "" || seen[k.GetIdentity()] {
			return fmt.Errorf("the kind %q is empty or listed twice", k.GetIdentity())
		}
		seen[k.GetIdentity()] = true
	}
	return nil
}
