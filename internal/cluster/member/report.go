package member

import (
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
)

// Report contains the members that one session watches and cannot reach. The key is the session of the member.
type Report map[string]Unreached

// Unreached describes how a watcher fails to reach a member.
type Unreached struct {
	// Refused is set if the member's address refuses connections, or if another session answers there. Then the
	// member's process is probably gone.
	Refused bool
	// Ended is set if the member's process ran on the watcher's machine, and the kernel reports that it has ended. This
	// proves that it is not a network fault.
	Ended bool
	// Record is the revision of the member's record that the watcher knew. A member that writes its record again shows
	// that it is alive.
	Record int64
	// Linked is set if the member has opened a stream to the watcher. Then the two can communicate although the watcher
	// cannot dial the member.
	Linked bool
	// Reason is the reason for humans.
	Reason string
}

// Encode returns the stored form of r. Equal reports have equal encodings.
func (r Report) Encode() ([]byte, error) {
	stored := new(statev1.ReachReport)
	for _, session := range slices.Sorted(maps.Keys(r)) {
		u := r[session]
		stored.Members = append(stored.Members, &statev1.UnreachedMember{
			Session: session, Refused: u.Refused, Ended: u.Ended, Record: u.Record, Linked: u.Linked, Reason: u.Reason,
		})
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(stored)
}

// decodeReport reads a report from its entry.
func decodeReport(e metadata.Entry) (Report, error) {
	var stored statev1.ReachReport
	if err := proto.Unmarshal(e.Value, &stored); err != nil {
		return nil, fmt.Errorf("member: the report under %q is damaged: %w", e.Key, err)
	}
	r := make(Report, len(stored.GetMembers()))
	for _, u := range stored.GetMembers() {
		r[u.GetSession()] = Unreached{Refused: u.GetRefused(), Ended: u.GetEnded(), Record: u.GetRecord(),
			Linked: u.GetLinked(), Reason: u.GetReason()}
	}
	return r, nil
}

// Refusal is the report of one watcher that a member's process is probably gone.
type Refusal struct {
	// Watcher is the member that has written the report, and Reported is the revision of the report.
	Watcher  Member
	Reported int64
	// Ended is set if the report is certain, see Unreached.
	Ended bool
}

// conditions returns conditions that hold in a transaction as long as the watcher is a member and has not changed its
// report.
func (r Refusal) conditions(space metadata.Space) []metadata.Cond {
	return []metadata.Cond{
		metadata.CreatedAt(space.Member(r.Watcher.Session), r.Watcher.Created),
		metadata.ModifiedAt(space.Report(r.Watcher.Session), r.Reported),
	}
}
