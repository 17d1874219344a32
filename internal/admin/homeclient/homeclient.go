// Package homeclient shows, exports and deletes a home with the pages of cajun.admin.v1.HomeService. Package cajun and the command use it.
package homeclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Service is a client or a handler of HomeService.
type Service interface {
	GetHome(context.Context, *adminv1.GetHomeRequest) (*adminv1.GetHomeResponse, error)
	ExportHome(context.Context, *adminv1.ExportHomeRequest) (*adminv1.ExportHomeResponse, error)
	DeleteHome(context.Context, *adminv1.DeleteHomeRequest) (*adminv1.DeleteHomeResponse, error)
}

// Progress tells how far the work on a home is. See cajun.HomeProgress.
type Progress struct{ Actors, Bytes, Messages int64 }

// Home is a home in a cluster.
type Home struct {
	Service      Service
	Option, Name string
	// Report is called after each page. It may be nil.
	Report func(Progress)
	// IfEmpty is the error of an export without actors. It may be nil.
	IfEmpty error
}

// ErrUnreadable is returned at the end of an export that has lines with errors.
var ErrUnreadable = errors.New("the export lacks data that cannot be read")

// attempts is how often a page is requested while the cluster cannot answer. The pauses are longer than a lease together.
const attempts = 8

// eachPage calls page with the token that it has returned before, until that is empty.
func eachPage(ctx context.Context, page func(token string) (next string, err error)) error {
	backoff := sleep.Backoff{First: 100 * time.Millisecond, Longest: 3 * time.Second}
	var earlier error
	for token, attempt := "", 1; ; attempt++ {
		next, err := page(token)
		switch {
		case err == nil && next == "":
			return nil
		case err == nil:
			token = next
			attempt = 0
		case !mayPass(err, attempt) || !backoff.Wait(ctx, attempt):
			return sleep.KeepReason(ctx, err, earlier)
		}
		earlier = err
	}
}

// mayPass reports whether another attempt is worth its time.
func mayPass(err error, attempt int) bool {
	switch code := connect.CodeOf(err); {
	case errors.As(err, new(writeError)):
		return false
	case code == connect.CodeDeadlineExceeded: // a node that stands still loses its lease meanwhile
		return attempt == 1
	default:
		return attempt < attempts && (code == connect.CodeUnavailable || code == connect.CodeResourceExhausted)
	}
}

// writeError is an error of the writer of an export. That may have taken a part of the page, so the page is never repeated.
type writeError struct{ error }

func (e writeError) Unwrap() error { return e.error }

func (h Home) report(p Progress) {
	if h.Report != nil {
		h.Report(p)
	}
}

// Show returns the sum of all pages of GetHome.
func (h Home) Show(ctx context.Context) (*adminv1.GetHomeResponse, error) {
	all := new(adminv1.GetHomeResponse)
	done := Progress{}
	err := eachPage(ctx, func(token string) (string, error) {
		page, err := h.Service.GetHome(ctx, &adminv1.GetHomeRequest{Option: h.Option, Name: h.Name, PageToken: token})
		if err != nil {
			return "", err
		}
		all.Shard, all.Database, all.Databases = page.GetShard(), max(all.Database, page.GetDatabase()), max(all.Databases, page.GetDatabases())
		for _, k := range page.GetKinds() {
			if n := len(all.Kinds); n == 0 || all.Kinds[n-1].GetKind() != k.GetKind() {
				all.Kinds = append(all.Kinds, &adminv1.HomeKind{Kind: k.GetKind()})
			}
			sum := all.Kinds[len(all.Kinds)-1]
			sum.Node, done.Actors = k.GetNode(), done.Actors+int64(k.GetActors())
			Add(sum, k)
		}
		h.report(done)
		return page.GetNextPageToken(), nil
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// Add adds the numbers of k to sum.
func Add(sum, k *adminv1.HomeKind) {
	sum.Actors += k.GetActors()
	sum.InMemory += k.GetInMemory()
	sum.WithRows += k.GetWithRows()
	sum.WithHistory += k.GetWithHistory()
	sum.StateBytes += k.GetStateBytes()
	sum.Timers += k.GetTimers()
	sum.Messages += k.GetMessages()
	sum.Queued += k.GetQueued()
	sum.Processes += k.GetProcesses()
	sum.DeadLetters += k.GetDeadLetters()
	sum.Traces += k.GetTraces()
}

// Delete deletes the home. It returns what it has done, also after an error.
func (h Home) Delete(ctx context.Context) (done Progress, err error) {
	err = eachPage(ctx, func(token string) (string, error) {
		page, err := h.Service.DeleteHome(ctx, &adminv1.DeleteHomeRequest{Option: h.Option, Name: h.Name, PageToken: token})
		if err != nil {
			return "", err
		}
		done.Actors, done.Messages = done.Actors+int64(page.GetDeleted()), int64(page.GetMessages())
		h.report(done)
		return page.GetNextPageToken(), nil
	})
	return done, err
}

// Export writes the lines of the home. It returns what it has done, also after an error.
func (h Home) Export(ctx context.Context, w io.Writer) (done Progress, err error) {
	var unreadable uint64
	err = eachPage(ctx, func(token string) (string, error) {
		page, err := h.Service.ExportHome(ctx, &adminv1.ExportHomeRequest{Option: h.Option, Name: h.Name, PageToken: token})
		if err != nil {
			return "", err
		}
		if _, err := io.WriteString(w, page.GetLines()); err != nil {
			return "", writeError{err}
		}
		done.Actors, done.Bytes = done.Actors+int64(page.GetActors()), done.Bytes+int64(len(page.GetLines()))
		unreadable += page.GetUnreadable()
		h.report(done)
		return page.GetNextPageToken(), nil
	})
	switch {
	case err != nil:
		return done, err
	case unreadable > 0:
		return done, fmt.Errorf("%w: it has everything else, and %d lines with the field error", ErrUnreadable, unreadable)
	case done.Actors == 0:
		return done, h.IfEmpty
	}
	return done, nil
}
