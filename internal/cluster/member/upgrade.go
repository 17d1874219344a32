package member

import (
	"fmt"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
)

// barrierForV7 returns the member as which releases up to v0.7.0 read the record of the cluster version. They know no such record, but do
// not start beside a member whose protocol is two above theirs. Their error begins with "node" and this name.
func barrierForV7(minimum protocol.Version) Member {
	name := fmt.Sprintf(`"cluster version" (the cluster was upgraded to %s: update this program, or restore a backup from before the upgrade)`, minimum)
	return Member{Session: metadata.ClusterVersionName, Name: name, ClientOnly: true, Protocol: minimum + 1}
}
