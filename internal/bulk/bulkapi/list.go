package bulkapi

import (
	"bufio"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file reads the actors of a selection from the state store.

const (
	// A page of a list ends after pageActors or after pageTime.
	pageActors, pageTime = 1000, time.Second
	// exportPiece is the size of the messages of an export in bytes.
	exportPiece = 256 << 10
)

// selected returns the kinds of a selection.
func (s *Service) selected(of *adminv1.Selection) ([]placement.KindInfo, error) {
	if err := s.checkStore(); err != nil {
		return nil, err
	}
	if err := exportfile.CheckSelection(of); err != nil {
		return nil, invalid("the selection is invalid: %v", err)
	}
	if of.GetOption() == "" {
		return s.selectedKinds(of)
	}
	all := slices.DeleteFunc(slices.Clone(s.node.Table.Kinds()), func(k placement.KindInfo) bool { return k.Home != of.GetOption() })
	if len(all) == 0 {
		return nil, rpc.Refuse(connect.CodeNotFound, "no kind of cluster %q has the option home %.100q", s.node.Cluster, of.GetOption()).Err()
	}
	return all, nil
}

// selectedKinds is selected for a selection that is no home. A kind may have been named twice.
func (s *Service) selectedKinds(of *adminv1.Selection) (all []placement.KindInfo, _ error) {
	for _, name := range of.GetKinds() {
		info, err := s.info(name)
		if err == nil && of.GetKey() != "" {
			err = checkKey(info, of.GetKey()).Err()
		}
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(k placement.KindInfo) bool { return k.Identity == info.Identity }) {
			all = append(all, info)
		}
	}
	return all, nil
}

// Export implements the API.
func (s *Service) Export(ctx context.Context, r *adminv1.ExportRequest, stream adminv1connect.BulkServiceExportServerStream) error {
	pieces := bufio.NewWriterSize(sender(stream.Send), exportPiece)
	if err := s.ExportTo(ctx, r, pieces); err != nil {
		return err
	}
	return pieces.Flush()
}

// sender writes the messages of an export.
type sender func(*adminv1.ExportResponse) error

func (send sender) Write(data []byte) (n int, err error) {
	for piece := range slices.Chunk(data, exportPiece) {
		if err := send(&adminv1.ExportResponse{Data: piece}); err != nil {
			return n, err
		}
		n += len(piece)
	}
	return n, nil
}

// ExportTo is Export for a caller in the program of the node. After an error, the lines have no end mark.
func (s *Service) ExportTo(ctx context.Context, r *adminv1.ExportRequest, out io.Writer) error {
	if _, err := s.selected(r.GetSelection()); err != nil {
		return err
	}
	if r.GetWithHidden() && s.CheckHidden != nil {
		if err := s.CheckHidden(ctx, "the export asks for the fields with debug_redact"); err != nil {
			return err
		}
	}
	return exportError(export.Write(ctx, s.node.State, r.GetSelection(), export.Options{WithHidden: r.GetWithHidden()}, out))
}

// exportError returns the error of the API for one of package export, which may be nil.
func exportError(err error) error {
	code := connect.CodeUnavailable
	switch {
	case err == nil || errors.As(err, new(*connect.Error)):
		return err
	case errors.Is(err, export.ErrSelection):
		code = connect.CodeInvalidArgument
	case errors.Is(err, export.ErrEmpty):
		code = connect.CodeNotFound
	case errors.Is(err, export.ErrRefused):
		code = connect.CodeFailedPrecondition
	case errors.Is(err, journal.ErrCorrupt):
		code = connect.CodeDataLoss
	}
	return connect.NewError(code, rpc.CleanText(err.Error())).WithCause(err)
}

// describe counts what a stored actor has.
func (s *Service) describe(ctx context.Context, id state.Actor, stored state.Snapshot) (*adminv1.StoredActor, error) {
	out := &adminv1.StoredActor{Kind: id.Shard.Kind, Key: id.Key}
	if stored.Version == 0 {
		return out, nil
	}
	has, err := journal.ContentsOf(stored)
	if err != nil {
		return nil, err
	}
	dead, err := journal.CountDeadLetters(ctx, s.node.State, id, stored)
	out.HasState, out.HasRows, out.HasHistory = has.Exists, has.Headers.AreLive(), has.Headers.KeepValues()
	out.Timers, out.Messages, out.Queued = uint64(has.Timers), uint64(has.Messages), has.Queued
	out.Processes, out.DeadLetters = uint64(has.Processes), uint64(dead)
	if hold := journal.HoldIn(stored); hold != nil && !hold.GetUnpacking().GetEndsHold() { // otherwise it ends without an operator
		out.HeldNanos, out.HeldBy, out.IsClosed = max(hold.GetSinceNanos(), 1), hold.GetPrincipal(), hold.GetIsClosed()
		out.AwaitsRestore = hold.GetClosedBy() != 0
	}
	return out, err
}

// dueWork counts the work of a held actor that only waits for the release. It leaves out damaged tasks, because they do not run.
func (s *Service) dueWork(ctx context.Context, id state.Actor, stored state.Snapshot) (all []*adminv1.DueWork, _ error) {
	add := func(w *adminv1.DueWork) {
		if i := slices.IndexFunc(all, func(known *adminv1.DueWork) bool {
			return known.GetSort() == w.GetSort() && known.GetKind() == w.GetKind() && known.GetMethod() == w.GetMethod()
		}); i >= 0 {
			all[i].Count += w.GetCount()
		} else if w != nil {
			all = append(all, w)
		}
	}
	now := s.node.Actors.Time.Now()
	for t, err := range journal.ReadTasks(ctx, s.node.State, id, stored, "") {
		if err != nil {
			return nil, err
		} else if t.Damage == nil {
			add(operator.DueOf(id.Shard.Kind, t.Sort, t.StoredTask, now))
		}
	}
	for method, count := range journal.Backlogs(stored) {
		add(&adminv1.DueWork{Sort: adminv1.DueWork_SORT_QUEUED, Kind: id.Shard.Kind, Method: method, Count: count})
	}
	return all, nil
}

// hasData reports whether an actor has data or work.
func hasData(a *adminv1.StoredActor, has journal.Contents) bool {
	return !has.IsTombstone() || a.GetDeadLetters() > 0
}

// ListStored implements the API.
func (s *Service) ListStored(ctx context.Context, r *adminv1.ListStoredRequest) (*adminv1.ListStoredResponse, error) {
	if _, err := s.selected(r.GetSelection()); err != nil {
		return nil, err
	}
	tokens := s.tokens("ListStored", r.GetSelection())
	after, err := tokens.open(ctx, r.GetPageToken())
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.ListStoredResponse)
	began := time.Now()
	for a, err := range export.Stored(ctx, s.node.State, r.GetSelection(), after) {
		if err != nil {
			return nil, exportError(err)
		}
		out, err := s.describe(ctx, a.ID, a.Snapshot)
		if errors.Is(err, journal.ErrCorrupt) {
			return nil, rpc.Refuse(connect.CodeDataLoss, "the actor %q of %s is damaged, "+damageAdvice+": %v", a.ID.Key, a.ID.Shard.Kind, err).Err()
		} else if err != nil {
			return nil, unread(err)
		}
		if has, _ := journal.ContentsOf(a.Snapshot); hasData(out, has) || out.GetHeldNanos() != 0 { // describe has read it
			reply.Actors = append(reply.Actors, out)
		}
		if len(reply.Actors) == pageActors || time.Since(began) > pageTime {
			reply.NextPageToken, err = tokens.seal(ctx, a.ID)
			return reply, err
		}
	}
	return reply, nil
}

// ListHeld implements the API. It reads the agendas, and activates no actor.
func (s *Service) ListHeld(ctx context.Context, r *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	all := s.node.Table.Kinds()
	err := s.checkStore()
	if r.GetSelection() != nil {
		all, err = s.selected(r.GetSelection())
	}
	if err != nil {
		return nil, err
	}
	tokens := s.tokens("ListHeld", r.GetSelection())
	after, err := tokens.open(ctx, r.GetPageToken())
	if err != nil {
		return nil, err
	}
	candidates, last, err := s.mayBeHeld(ctx, all, r.GetSelection(), after)
	if err != nil {
		return nil, unread(err)
	}
	reply := &adminv1.ListHeldResponse{Actors: make([]*adminv1.StoredActor, len(candidates))}
	var reads errgroup.Group
	reads.SetLimit(readAtOnce)
	for i, id := range candidates {
		reads.Go(func() error {
			stored, err := s.peek(ctx, id)
			if err != nil || journal.HoldIn(stored) == nil {
				return err
			}
			reply.Actors[i], err = s.describe(ctx, id, stored)
			if err == nil && r.GetSelection() != nil { // cajun status needs no archives
				reply.Actors[i].Due, err = s.dueWork(ctx, id, stored)
			}
			return err
		})
	}
	if err := reads.Wait(); err != nil {
		return nil, unread(err)
	}
	reply.Actors = slices.DeleteFunc(reply.Actors, func(a *adminv1.StoredActor) bool { return a.GetHeldNanos() == 0 })
	if last != (state.Actor{}) {
		reply.NextPageToken, err = tokens.seal(ctx, last)
	}
	return reply, err
}

// mayBeHeld returns the next actors whose agendas allow a hold. last is the end of the page, or zero behind the last one.
func (s *Service) mayBeHeld(ctx context.Context, all []placement.KindInfo, of *adminv1.Selection, after state.Actor) (found []state.Actor, last state.Actor, _ error) {
	if of.GetKey() != "" {
		return []state.Actor{idOf(all[0], of.GetKey())}, last, nil
	}
	all, began := slices.Clone(all), time.Now()
	slices.SortFunc(all, func(a, b placement.KindInfo) int { return strings.Compare(a.Identity, b.Identity) })
	for _, k := range all {
		var from state.Actor
		switch {
		case k.Identity < after.Shard.Kind:
			continue
		case k.Identity == after.Shard.Kind:
			from = after
		case of.GetName() != "":
			from.Shard = idOf(k, of.GetName()).Shard
		}
		err := journal.AgendasWithHolds().Each(ctx, s.node.State, k.Identity, from, func(id state.Actor, _ state.Agenda) bool {
			if of.GetName() != "" && id.Shard != from.Shard {
				return false
			}
			if of.GetName() == "" || state.HomeOf(id.Key) == of.GetName() {
				found = append(found, id)
			}
			if len(found) == pageActors || time.Since(began) > pageTime {
				last = id
			}
			return last != id
		})
		if err != nil || last != (state.Actor{}) {
			return found, last, err
		}
	}
	return found, last, nil
}

// tokens encrypts the positions in one list, because they have keys.
type tokens struct {
	*Service
	scope []byte
}

func (s *Service) tokens(method string, of *adminv1.Selection) tokens {
	return tokens{s, fmt.Appendf(nil, "%s %q %q %q %q", method, of.GetKinds(), of.GetKey(), of.GetOption(), of.GetName())}
}

const tokenFormat = "%q %d %q"

func (t tokens) seal(ctx context.Context, last state.Actor) (string, error) {
	aead, err := t.node.Cipher(ctx)
	if err != nil {
		return "", err
	}
	raw := fmt.Appendf(nil, tokenFormat, last.Shard.Kind, last.Shard.Number, last.Key)
	return base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, raw, t.scope)), nil
}

// open returns the actor in a token. It is zero for the empty token.
func (t tokens) open(ctx context.Context, token string) (last state.Actor, _ error) {
	if token == "" {
		return last, nil
	}
	aead, err := t.node.Cipher(ctx)
	if err != nil {
		return last, err
	}
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err == nil {
		raw, err = aead.Open(nil, nil, raw, t.scope)
	}
	if err == nil {
		_, err = fmt.Sscanf(string(raw), tokenFormat, &last.Shard.Kind, &last.Shard.Number, &last.Key)
	}
	if err != nil {
		return last, invalid("the page token is not from this method and selection: begin without one")
	}
	return last, nil
}
