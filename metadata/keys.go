package metadata

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// DefaultCluster is the name of a cluster whose nodes set none.
const DefaultCluster = "default"

// Space defines the keys of one cluster, which all begin with "/cajun/<cluster>/". So clusters with different names can
// share one store. Spaces can be compared with ==. Use NewSpace to create one, because the zero Space has no name.
type Space struct{ root string }

// NewSpace returns the space of a cluster. The name is one path element of every key. NewSpace refuses empty names,
// slashes and control characters, so that a cluster cannot access the keys of another one.
func NewSpace(cluster string) (Space, error) {
	switch {
	case cluster == "":
		return Space{}, fmt.Errorf("metadata: the cluster name is empty")
	case !utf8.ValidString(cluster):
		return Space{}, fmt.Errorf("metadata: the cluster name %q is not UTF-8", cluster)
	case strings.Contains(cluster, "/"):
		return Space{}, fmt.Errorf("metadata: the cluster name %q contains a slash: choose another name", cluster)
	case strings.ContainsFunc(cluster, unicode.IsControl):
		return Space{}, fmt.Errorf("metadata: the cluster name %q contains a control character: choose another name", cluster)
	}
	return Space{root: "/cajun/" + cluster + "/"}, nil
}

// Prefix returns the common prefix of all keys of the space.
func (s Space) Prefix() string { return s.root }

// ClusterID returns the key of the cluster's ID, which is written once.
func (s Space) ClusterID() string { return s.root + "clusterid" }

// Unbound returns the key that exists from the creation of the cluster's ID until a state store has that ID. Only then may a node
// start on an empty state store.
func (s Space) Unbound() string { return s.root + "unbound" }

// Secret returns the key of the random bytes with which nodes sign approvals. A copy of the cluster gets new ones.
func (s Space) Secret() string { return s.root + "secret" }

// Lasting returns the prefixes of the keys that outlive the nodes. A copy of the cluster's metadata consists of them.
func (s Space) Lasting() []string {
	return []string{s.ClusterID(), s.ClusterVersion(), s.Time(), s.Kinds(), s.Shards()}
}

// Closed returns the key that lists the latest sessions that have ended on purpose.
func (s Space) Closed() string { return s.root + "closed" }

// Leader returns the key of the leader election.
func (s Space) Leader() string { return s.root + "leader" }

// Settled returns the key that lists the sessions among which the leader has balanced the calls of homes. The parameter home is the
// option home of their kinds.
func (s Space) Settled(home string) string { return s.root + "settled/" + home }

// Time returns the key of the cluster's time.
func (s Space) Time() string { return s.root + "time" }

// Members returns the prefix of the member keys of all sessions.
func (s Space) Members() string { return s.root + "members/" }

// Member returns the member key of a session. The key is bound to the session's lease.
func (s Space) Member(session string) string { return s.Members() + session }

// ParseMember returns the session of a member key. ok is false if key is not a member key.
func (s Space) ParseMember(key string) (session string, ok bool) {
	if key == s.ClusterVersion() {
		return "", false
	}
	return parseElement(key, s.Members())
}

// ClusterVersionName is the last element of the key ClusterVersion. No session has this name.
const ClusterVersionName = "cluster-version"

// ClusterVersion returns the key of the cluster version, which has no lease. It begins with Members, so that one watch delivers it in
// order with the members.
func (s Space) ClusterVersion() string { return s.Members() + ClusterVersionName }

// Report returns the key of a session's report about members that it cannot reach. The key is bound to the session's
// lease. It begins with Members, so that one watch delivers members and reports in order.
func (s Space) Report(session string) string { return s.Member(session) + reportSuffix }

const reportSuffix = "/report"

// ParseReport returns the session of a report's key. ok is false if key is not the key of a report.
func (s Space) ParseReport(key string) (session string, ok bool) {
	member, ok := strings.CutSuffix(key, reportSuffix)
	if !ok {
		return "", false
	}
	return s.ParseMember(member)
}

// Kinds returns the prefix of the keys of all kinds.
func (s Space) Kinds() string { return s.root + "kinds/" }

// Kind returns the key of a kind, which is written once.
func (s Space) Kind(identity string) string { return s.Kinds() + identity }

// ParseKind returns the identity of the kind with this key. ok is false if key is not the key of a kind.
func (s Space) ParseKind(key string) (identity string, ok bool) {
	return parseElement(key, s.Kinds())
}

// Schema returns the key of a schema. Its name is a hash of its content, so all nodes whose kinds have the same schema
// share it.
func (s Space) Schema(name string) string {
	return s.root + "schemas/" + name
}

// Shards returns the prefix of the shard records of all kinds.
func (s Space) Shards() string { return s.root + "shards/" }

// ShardsOf returns the prefix of the shard records of one kind.
func (s Space) ShardsOf(identity string) string { return s.Shards() + identity + "/" }

// Shard returns the key of a shard's record.
func (s Space) Shard(identity string, n uint32) string {
	return s.ShardsOf(identity) + strconv.FormatUint(uint64(n), 10)
}

// ParseShard returns the kind and the number of the shard with this key. It accepts only keys that Shard returns. For
// example, it accepts "7" and refuses "07", because a shard with two keys could have two owners.
func (s Space) ParseShard(key string) (identity string, n uint32, ok bool) {
	rest, found := strings.CutPrefix(key, s.Shards())
	if !found || s.root == "" {
		return "", 0, false
	}
	identity, number, found := strings.Cut(rest, "/")
	if !found || identity == "" {
		return "", 0, false
	}
	v, err := strconv.ParseUint(number, 10, 32)
	if err != nil || (number[0] == '0' && number != "0") {
		return "", 0, false
	}
	return identity, uint32(v), true
}

// parseElement returns the single path element after prefix.
func parseElement(key, prefix string) (string, bool) {
	element, ok := strings.CutPrefix(key, prefix)
	if !ok || element == "" || prefix[0] != '/' || strings.Contains(element, "/") {
		return "", false
	}
	return element, true
}
