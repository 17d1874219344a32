//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
)

// TestPreviewOnRelease previews a call of an actor on a node of the newest release. That node must report the change, and undo it.
func TestPreviewOnRelease(t *testing.T) { besideNewest(t, previewOnRelease) }

func previewOnRelease(t *testing.T, released string) {
	s := newEtcd(t)
	s.launch(released, "released")
	node := s.node(cajun.WithClientOnly())
	account := bankv1cajun.NewAccountPid(node, "previewed")
	effect, err := cajun.Preview(t.Context(), node, "deposit", func(ctx context.Context) error {
		_, err := account.Deposit(ctx, &bankv1.DepositRequest{Order: 1, Cents: 5})
		return err
	})
	got, reading := account.Statement(t.Context(), new(bankv1.StatementRequest))
	if err != nil || !strings.Contains(fmt.Sprint(effect), "cents") || reading != nil || got.GetAccount().GetCents() != 0 {
		t.Errorf("the preview returns %v, %v, and then the account has %v, %v", effect, err, got, reading)
	}
}
