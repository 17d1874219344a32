package inspect

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file walks through a home for an operator, kind by kind. The owner of the home's shard reads each page, see home_read.go. The
// nodes remember nothing between two requests, so a walk survives their failures.

// homeReadTimeout bounds the answer of a node to ReadHome.
const homeReadTimeout = 8 * time.Second

// Homes implements the API for whole homes on one node, for all nodes.
type Homes struct {
	adminv1connect.UnimplementedHomeServiceHandler
	node *Local
}

// NewHomes returns the API for whole homes on a node.
func NewHomes(l *Local) Homes { return Homes{node: l} }

// homeRequest is a request of HomeService.
type homeRequest interface {
	proto.Message
	GetOption() string
	GetName() string
	GetPageToken() string
}

// homeWalk is the work for one homeRequest.
type homeWalk struct {
	*Local
	request homeRequest
	// kinds has those with the option, ordered by identity.
	kinds []placement.KindInfo
	token *adminv1.HomeToken
}

// walk checks a request, and returns the walk at the position of its token.
func (h Homes) walk(ctx context.Context, r homeRequest) (*homeWalk, error) {
	if name := r.GetName(); name == "" || strings.Contains(name, "/") || len(name) > state.MaxKeyBytes || !utf8.ValidString(name) {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing was done, because no home can have this name: it needs 1 to %d bytes of "+
			"UTF-8 without a slash", state.MaxKeyBytes).Err()
	}
	w := &homeWalk{Local: h.node, request: r, token: new(adminv1.HomeToken)}
	var others []string
	for _, kind := range w.Table.Kinds() {
		switch kind.Home {
		case "":
		case r.GetOption():
			w.kinds = append(w.kinds, kind)
		default:
			others = append(others, kind.Home)
		}
	}
	slices.Sort(others)
	if len(w.kinds) == 0 {
		return nil, rpc.Refuse(connect.CodeNotFound, "no kind of cluster %q has the option home %.100q: its kinds have %s", w.Config.Cluster,
			r.GetOption(), cmp.Or(strings.Join(slices.Compact(others), ", "), "no homes")).Err()
	}
	w.restart()
	if r.GetPageToken() == "" {
		return w, nil
	}
	aead, err := w.Cipher(ctx)
	if err != nil {
		return nil, err
	}
	raw, err := base64.RawURLEncoding.DecodeString(r.GetPageToken())
	if err == nil {
		raw, err = aead.Open(nil, nil, raw, w.tokenScope())
	}
	if err != nil || proto.Unmarshal(raw, w.token) != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the page token is not from this method and home: begin without one").Err()
	}
	return w, nil
}

// restart sets the position to the beginning of the home.
func (w *homeWalk) restart() { w.token.Position = &adminv1.HomePosition{Kind: w.kinds[0].Identity} }

// isAtEnd reports whether the walk has passed all kinds.
func (w *homeWalk) isAtEnd() bool { return w.token.GetPosition() == nil }

// tokenScope ties a token to its method and home.
func (w *homeWalk) tokenScope() []byte {
	return fmt.Appendf(nil, "%s %q %q", proto.MessageName(w.request), w.request.GetOption(), w.request.GetName())
}

// nextToken returns the token of the position, or "" at the end.
func (w *homeWalk) nextToken(ctx context.Context) (string, error) {
	if w.isAtEnd() {
		return "", nil
	}
	aead, err := w.Cipher(ctx)
	if err != nil {
		return "", err
	}
	raw, err := proto.Marshal(w.token)
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, raw, w.tokenScope())), nil
}

// read returns the next page of a kind, and moves the position behind it.
func (w *homeWalk) read(ctx context.Context, purpose adminv1.ReadHome_Purpose) (*adminv1.ReadHomeReply, *rpc.Failure) {
	kind := w.token.GetPosition().GetKind()
	request := &adminv1.ReadHome{Name: w.request.GetName(), Position: w.token.GetPosition(), Purpose: purpose, HasNoHost: true}
	reply := new(adminv1.ReadHomeReply)
	ask := func(ctx context.Context, to *member.Member) *rpc.Failure {
		if to == nil {
			return rpc.Unavailable("no node that has the actors of %s is in the cluster now", kind)
		}
		return w.askWithin(ctx, homeReadTimeout, to, request, reply)
	}
	var withStore *member.Member
	for m := range w.View.Snapshot().All() {
		request.HasNoHost = request.GetHasNoHost() && !m.Hosts(kind)
		if (withStore == nil && !m.ClientOnly) || (w.State != nil && m.Session == w.Session.ID()) {
			withStore = m
		}
	}
	limited, cancel := context.WithTimeout(ctx, homeReadTimeout)
	defer cancel()
	var fail *rpc.Failure
	if request.GetHasNoHost() {
		fail = ask(limited, withStore)
	} else {
		fail = w.Calls.Visit(limited, kind, w.request.GetName(), ask)
	}
	if fail != nil && limited.Err() != nil && ctx.Err() == nil {
		fail = rpc.Refuse(connect.CodeDeadlineExceeded, "the node of the home or %s has not answered within %v: cajun status shows their "+
			"problems; try again afterwards", w.storeOfHome(), homeReadTimeout)
	}
	if fail != nil {
		return nil, fail
	}
	w.token.Position = reply.GetNext()
	if w.isAtEnd() {
		if i := slices.IndexFunc(w.kinds, func(k placement.KindInfo) bool { return k.Identity > kind }); i >= 0 {
			w.token.Position = &adminv1.HomePosition{Kind: w.kinds[i].Identity}
		}
	}
	return reply, nil
}

// storeOfHome names the state store of the home in an error.
func (w *homeWalk) storeOfHome() string {
	if w.State == nil || w.State.Limits().Partitions <= 1 {
		return "its state store"
	}
	limits := w.State.Limits()
	shard := state.Shard{Kind: w.kinds[0].Identity, Number: w.kinds[0].ShardOf(w.request.GetName())}
	return fmt.Sprintf("its database (%d of %d)", limits.Partition(shard)+1, limits.Partitions)
}

// GetHome implements the API.
func (h Homes) GetHome(ctx context.Context, r *adminv1.GetHomeRequest) (*adminv1.GetHomeResponse, error) {
	w, err := h.walk(ctx, r)
	if err != nil {
		return nil, err
	}
	reply := &adminv1.GetHomeResponse{Shard: w.kinds[0].ShardOf(r.GetName())}
	for began, isFull := time.Now(), false; !w.isAtEnd() && !isFull; {
		page, fail := w.read(ctx, adminv1.ReadHome_PURPOSE_UNSPECIFIED)
		if fail != nil {
			return nil, fail.Err()
		}
		reply.Kinds = append(reply.Kinds, page.GetCounts())
		reply.Database, reply.Databases = max(reply.Database, page.GetDatabase()), max(reply.Databases, page.GetDatabases())
		isFull = page.GetNext() != nil || time.Since(began) > homePageTime
	}
	reply.NextPageToken, err = w.nextToken(ctx)
	return reply, err
}

// ExportHome implements the API.
func (h Homes) ExportHome(ctx context.Context, r *adminv1.ExportHomeRequest) (*adminv1.ExportHomeResponse, error) {
	w, err := h.walk(ctx, r)
	if err != nil {
		return nil, err
	}
	if kind, key := r.GetFromKind(), r.GetFromKey(); kind+key != "" && r.GetPageToken() == "" {
		if state.HomeOf(key) != r.GetName() || len(key) > state.MaxKeyBytes ||
			!slices.ContainsFunc(w.kinds, func(k placement.KindInfo) bool { return k.Identity == kind }) {
			return nil, rpc.Refuse(connect.CodeInvalidArgument, "the export cannot continue at an actor that does not belong to this home").Err()
		}
		w.token.Position = &adminv1.HomePosition{Kind: kind, Key: key, Part: statePart}
	}
	page, fail := w.read(ctx, adminv1.ReadHome_PURPOSE_EXPORT)
	if fail != nil {
		return nil, fail.Err()
	}
	reply := &adminv1.ExportHomeResponse{Actors: page.GetCounts().GetActors(), Unreadable: page.GetUnreadable()}
	reply.Lines, err = inflate(page.GetLines())
	if err != nil {
		return nil, rpc.Unreadable(err).Err()
	}
	reply.NextPageToken, err = w.nextToken(ctx)
	return reply, err
}
