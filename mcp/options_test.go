//go:build slow

package mcp_test

import (
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/mcp"
)

// TestHostApprovals checks that a node without a gateway hosts the approvals.
func TestHostApprovals(t *testing.T) {
	n := cajuntest.Start(t, 1, mcp.HostApprovals()).Node(0)
	if m, _ := n.Member(n.ID()); len(m.Kinds) != 1 || m.Kinds[0] != approvalv1cajun.ApprovalKind {
		t.Errorf("the node hosts %q", m.Kinds)
	}
}
