package engine

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/drop"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
)

// This file finds the kinds of a program that have got another name without an alias. Their actors would be empty, and the actors of two
// names cannot be merged later.

// move is a kind that is new to the cluster, and an earlier one that it appears to replace.
type move struct {
	name, earlier string
	// evidence says what the two have in common.
	evidence string
}

// refuseMovedKinds returns an error that wraps ErrSchemaRefused if the program has moves, and not the code that confirms them. It must run
// before the kinds are registered, because they are not new afterwards.
func (n *Parts) refuseMovedKinds(ctx context.Context) error {
	if n.config.State == nil || len(n.config.Hosts) == 0 {
		return nil
	}
	var moves []move
	err := n.withStepTimeout(ctx, func(ctx context.Context) (err error) {
		moves, err = repeatFor(ctx, n, n.findMoves)
		return err
	})
	if err != nil || len(moves) == 0 {
		return err
	}

	var lines, pairs []string
	for _, m := range moves {
		pairs = append(pairs, m.earlier+"/"+m.name)
		lines = append(lines, fmt.Sprintf("  %s is new, so its actors would be empty. %s has %s and stored actors, and this program does not "+
			"host it. If they are one actor type, add aliases: %q to the actor option of %s.", m.name, m.earlier, m.evidence, m.earlier, m.name))
	}
	slices.Sort(pairs)
	sum := sha256.Sum256([]byte(strings.Join(pairs, "\n")))
	code := hex.EncodeToString(sum[:8])
	if n.config.Recovery.Schemas == code {
		return nil
	}
	return fmt.Errorf("%w:\n%s\nSee docs/deployments.md. If the types are unrelated, or the actors are meant to begin empty, start with "+
		"cajun.WithSchemaReset(%q). That deletes nothing, but the actors of two types cannot be merged later",
		ErrSchemaRefused, strings.Join(lines, "\n"), code)
}

// findMoves returns the moves from kinds that have stored actors.
func (n *Parts) findMoves(ctx context.Context) (moves []move, err error) {
	others, err := placement.Known(ctx, n.config.Metadata, n.space, n.config.State)
	if err != nil {
		return nil, err
	}

	var fresh []*declared.Kind
	for _, h := range n.config.Hosts {
		k := actor.Declare(h.Host)
		before := len(others)
		others = slices.DeleteFunc(others, func(old placement.KindInfo) bool {
			return slices.ContainsFunc(k.Names, func(name string) bool { return slices.Contains(old.Names, name) })
		})
		if len(others) == before && !belongsToCajun(k.Names[0]) {
			fresh = append(fresh, k)
		}
	}
	others = slices.DeleteFunc(others, func(old placement.KindInfo) bool { return belongsToCajun(old.Identity) })

	for _, k := range fresh {
		for _, old := range others {
			evidence, err := n.evidenceOfMove(ctx, k, old)
			if err != nil {
				return nil, err
			}
			if evidence == "" {
				continue
			}
			err = n.dropping(old.Identity).CheckEmpty(ctx)
			if errors.As(err, new(*drop.RefusedError)) {
				moves = append(moves, move{k.Names[0], old.Identity, evidence})
			} else if err != nil {
				return nil, err
			}
		}
	}
	return moves, nil
}

func belongsToCajun(kind string) bool { return strings.HasPrefix(kind, "cajun.") }

// evidenceOfMove returns what shows that k replaces old, or "" if nothing does.
func (n *Parts) evidenceOfMove(ctx context.Context, k *declared.Kind, old placement.KindInfo) (string, error) {
	for _, name := range k.Names {
		service := protoreflect.FullName(name).Name()
		if slices.ContainsFunc(old.Names, func(other string) bool { return protoreflect.FullName(other).Name() == service }) {
			return "the service name " + string(service) + " in another package", nil
		}
	}

	// Several kinds may share a state message, also in different programs. So it counts only if the earlier service is gone.
	if k.State == nil || !isRemoved(old, k) {
		return "", nil
	}
	name := declared.State.Name(old.Identity)
	known, err := stateschema.Load(ctx, n.config.State, []string{name})
	if err != nil {
		return "", err
	}
	for _, s := range known[name].Schemas {
		if s.GetMessages()[0].GetName() == string(k.State.FullName()) {
			return "the same state message", nil
		}
	}
	return "", nil
}

// isRemoved reports whether the generated code of k includes a proto package of old, and the program declares no service with a name of old.
func isRemoved(old placement.KindInfo, k *declared.Kind) bool {
	if k.Source == nil {
		return false
	}
	packages := []protoreflect.FullName{k.Source.ParentFile().Package(), k.State.ParentFile().Package()}
	hasPackage := false
	for _, name := range old.Names {
		service := protoreflect.FullName(name)
		if _, err := protoregistry.GlobalFiles.FindDescriptorByName(service); err == nil {
			return false
		}
		hasPackage = hasPackage || slices.Contains(packages, service.Parent())
	}
	return hasPackage
}
