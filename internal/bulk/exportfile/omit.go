package exportfile

import (
	"errors"
	"fmt"
)

// This file decides about the lines that do not fit the program of the target.
//
// The cluster that has made an export has had a program for all of it, so its deployments have removed what does not fit now. Any other
// cluster may only lack a deployment. It refuses the file, because the operator may delete the original after the import.

// isOwn reports whether the target is known to have made the export.
func (r *Reader) isOwn() bool { return r.cluster != "" && r.cluster == r.header.Cluster }

// isDropped reports whether a kind is missing because the target has dropped it.
func (r *Reader) isDropped(p *pair) bool { return r.isOwn() && errors.Is(p.err, ErrNoKind) }

// omit notes a line that does not fit, and therefore gives no item. It returns an error unless the target has made the export.
func (r *Reader) omit(what string) error {
	if !r.isOwn() {
		return fmt.Errorf("the import would lose %s. Deploy a program that fits the file, or remove these lines from it", what)
	}
	r.note(&r.summary.Undeclared, what, "")
	return nil
}

// omitMisread is omit for a line whose request or reply does not fit its method. A deployment can make such a change while nothing is
// stored for the method.
func (r *Reader) omitMisread(plural, method string, why error) error {
	return r.omit(fmt.Sprintf("%s for %s, because %v", plural, cut(method), why))
}

// omitRow is omit for a row of a collection that the target lacks.
func (r *Reader) omitRow(collection string) error {
	what := fmt.Sprintf("rows of %s, because %s has no such collection in the cluster", collection, r.actor.Identity)
	if r.header.Cluster == "" { // the file may be from this cluster
		r.note(&r.summary.Undeclared, what, "")
		return nil
	}
	return r.omit(what)
}
