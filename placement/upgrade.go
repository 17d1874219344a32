package placement

import statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

// This file has what earlier releases have left in the records of kinds.

// These texts stand for HashName in the record of a kind. A node that does not know the text takes it for another hash function, and
// refuses to host the kind. Released nodes compare the texts, so they cannot change.
const (
	// hostsSinceV3 is only written by v0.3.0.
	hostsSinceV3 = HashName + " and with processes or unique fields (this release of Cajun does not know them: use a newer one)"
	// hostsSinceV4 is in each kind that this version has hosted.
	hostsSinceV4 = HashName + " and with collections (this release of Cajun does not know them: use v0.4.0 or a newer one)"
)

// pauseRow is a row among the kinds that is no kind. Release v0.3.0 has written it when it paused a cluster.
const pauseRow = "timers and stored messages are paused, and this release of Cajun does not know that: use a newer one"

// hashOf returns the name of the hash function of a kind.
func hashOf(k *statev1.Kind) string {
	if k.GetHash() == hostsSinceV3 || k.GetHash() == hostsSinceV4 {
		return HashName
	}
	return k.GetHash()
}

// isUpgraded reports whether the record of a kind has the present format.
func isUpgraded(k *statev1.Kind) bool { return k.GetHash() == hostsSinceV4 }

// upgradeKind gives the record of a kind with HashName the present format. It reports whether that is a change.
func upgradeKind(k *statev1.Kind) bool {
	if isUpgraded(k) {
		return false
	}
	k.Hash = hostsSinceV4
	return true
}
