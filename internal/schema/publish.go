package schema

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// schemaTTL is how long a published schema stays after the last node that has it has stopped. Each
	// node renews its schemas at least twice in this time.
	schemaTTL = time.Hour
	// schemaRetry is the shortest pause before a failed renewal is repeated. The pause is up to twice
	// as long.
	schemaRetry = time.Minute
	// schemaHash is the number of bytes of a schema's SHA-256 that are its name.
	schemaHash = 16
)

// Publisher publishes the schemas of the kinds that a node hosts, so that gateways can serve them. The record of a
// member names its schemas.
//
// Nodes with equal schemas share one entry, which has its own lease. All these nodes renew the
// lease. So the schema stays until schemaTTL after the end of the last one.
type Publisher struct {
	Store  metadata.Store
	Space  metadata.Space
	Logger *slog.Logger
	// Stalled gets the background work that fails. It may be nil.
	Stalled *stall.Board
	// Seam is nil outside of simulations.
	Seam seam.Seam
	// published has the names of the schemas that were published.
	published map[protoreflect.FileDescriptor]string
	// comments has those of all hosted kinds in a file.
	comments map[protoreflect.FileDescriptor]map[string]string
}

// Publish makes sure that the metadata store has the schemas of the kinds, and returns the names of the schemas. The
// keys of both maps are the identities of the kinds.
func (p *Publisher) Publish(ctx context.Context, kinds map[string]*rpc.Kind) (names map[string]string, err error) {
	names = make(map[string]string, len(kinds))
	p.published = make(map[protoreflect.FileDescriptor]string) // kinds often share a file
	p.comments = make(map[protoreflect.FileDescriptor]map[string]string)
	for _, kind := range kinds {
		if service, ok := kind.Service(); ok {
			all := make(map[string]string)
			maps.Copy(all, p.comments[service.ParentFile()])
			maps.Copy(all, kind.Comments)
			p.comments[service.ParentFile()] = all
		}
	}
	for _, identity := range slices.Sorted(maps.Keys(kinds)) {
		kind := kinds[identity]
		if kind.Schema == nil || *kind.Schema == nil {
			continue // the kind has no generated code; gateways report that
		}
		name, known := p.published[*kind.Schema]
		if !known {
			name, err = p.publish(ctx, *kind.Schema)
			if err != nil {
				return nil, fmt.Errorf("the schema of %s cannot be published: %w", kind.Name, err)
			}
			p.published[*kind.Schema] = name
		}
		if name != "" {
			names[identity] = name
		} else {
			p.Logger.Warn("the schema of a kind is too large to be published: gateways of nodes that do not host the kind will "+
				"not serve it; host it on nodes with gateways, or split its proto file and what that imports",
				"kind", kind.Name, "limit", maxSchema)
		}
	}
	return names, nil
}

// publish makes sure that the metadata store keeps the schema of a file for schemaTTL. It
// returns the name of the schema, or "" if the schema is too large.
func (p *Publisher) publish(ctx context.Context, file protoreflect.FileDescriptor) (name string, err error) {
	plain, err := p.remember("plain", file, func() ([]byte, error) { return describeFile(file, p.comments[file]) })
	if err != nil {
		return "", err
	}
	hash := sha256.Sum256(plain)
	name = hex.EncodeToString(hash[:schemaHash])
	key := p.Space.Schema(name)
	store := p.Store
	for {
		e, found, err := store.Get(ctx, key)
		if err != nil {
			return "", err
		}
		if found {
			err = store.KeepAlive(ctx, e.Lease)
			if !errors.Is(err, metadata.ErrLeaseGone) {
				return name, err
			}
		}
		value, err := p.remember("compressed", file, func() ([]byte, error) { return compress(plain) })
		if err != nil || len(value) > maxSchema {
			return "", err
		}
		lease, err := store.Grant(ctx, schemaTTL)
		if err != nil {
			return "", err
		}
		written, err := store.Commit(ctx, metadata.Txn{
			If:   []metadata.Cond{metadata.Absent(key)},
			Then: []metadata.Op{metadata.Put(key, value, lease.ID)},
		})
		if written.Applied || err != nil {
			return name, err
		}
		// Another node has written it at the same time.
		if err := store.Revoke(ctx, lease.ID); err != nil {
			return "", err
		}
	}
}

// remember returns a form of the schema of a file.
func (p *Publisher) remember(form string, file protoreflect.FileDescriptor, compute func() ([]byte, error)) ([]byte, error) {
	if p.Seam == nil {
		return compute()
	}
	return p.Seam.Remember([3]any{form, file, fmt.Sprint(p.comments[file])}, compute)
}

// Renew renews the published schemas until ctx ends.
func (p *Publisher) Renew(ctx context.Context) {
	pause := schemaTTL / 4
	for sleep.For(ctx, pause+rand.N(pause)) {
		pause = schemaTTL / 4
		err := p.renew(ctx)
		p.Stalled.Note(stall.Task{Work: stall.Schemas}, err)
		if err != nil && ctx.Err() == nil {
			pause = schemaRetry
			p.Logger.Warn("the schemas of this node's kinds were not renewed; trying again", "error", err)
		}
	}
}

// renew renews the leases of the published schemas.
func (p *Publisher) renew(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, schemaTimeout)
	defer cancel()
	for file, name := range p.published {
		if name == "" {
			continue
		}
		if _, err := p.publish(ctx, file); err != nil {
			return err
		}
	}
	return nil
}
