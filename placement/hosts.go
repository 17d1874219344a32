package placement

import (
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/protocol"
)

// This file keeps nodes of earlier releases from hosting a kind whose stored data they do not understand.

// These texts replace HashName in the record of a kind. A node that does not know the text takes it for another hash function. So it
// refuses to host the kind, and its error contains the text. It can still call the actors. Released nodes compare the texts, so they
// cannot change.
const (
	// hostsSinceV3 is only written by earlier releases. This one copies it between the stores.
	hostsSinceV3 = HashName + " and with processes or unique fields (this release of Cajun does not know them: use a newer one)"
	// hostsSinceV4 is in each kind that this version has hosted. Any turn may store rows, queues or the receipts of SendAll, and an
	// older node that starts while no newer one runs would not be refused otherwise.
	hostsSinceV4 = HashName + " and with collections (this release of Cajun does not know them: use v0.4.0 or a newer one)"
)

// oldestHost returns the lowest protocol of the nodes that may host a kind. It returns 0 for another hash function.
func oldestHost(k *statev1.Kind) protocol.Version {
	switch k.GetHash() {
	case HashName:
		return protocol.V1
	case hostsSinceV3:
		return protocol.V3
	case hostsSinceV4:
		return protocol.V4
	}
	return 0
}

// hashOf returns the name of the hash function of a kind.
func hashOf(k *statev1.Kind) string {
	if oldestHost(k) != 0 {
		return HashName
	}
	return k.GetHash()
}

// excludeBefore makes the record of a kind refuse hosts with a lower protocol than oldest. It reports whether that is a change.
func excludeBefore(k *statev1.Kind, oldest protocol.Version) bool {
	if was := oldestHost(k); was == 0 || was >= oldest {
		return false
	}
	k.Hash = hostsSinceV4
	if oldest < protocol.V4 {
		k.Hash = hostsSinceV3
	}
	return true
}
