package inspect

import (
	"context"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file adds what an operator needs before resending or discarding dead letters.

// showDeadLetter describes a dead letter. Its request lacks the fields with debug_redact.
func (l *Local) showDeadLetter(ctx context.Context, of state.Actor, row *statev1.StoredTask, withRequest bool) *adminv1.DeadLetter {
	letter := describeDeadLetter(of, row)
	if withRequest {
		values := processValues{Local: l}
		letter.Request = values.request(ctx, of, row.GetMessage())
	}
	return letter
}

// setListed corrects the time of a list, which is that of this node before the read. It has to cover the list's own dead letters. A list
// with one page takes the time from these alone, so that it does not depend on a second clock.
func setListed(list *adminv1.ListDeadLettersResponse, isFirstPage bool) {
	if isFirstPage && list.GetNextPageToken() == "" && len(list.GetDeadLetters()) > 0 {
		list.Listed = nil
	}
	for _, letter := range list.GetDeadLetters() {
		if letter.GetSince().AsTime().After(list.GetListed().AsTime()) {
			list.Listed = letter.GetSince()
		}
	}
}
