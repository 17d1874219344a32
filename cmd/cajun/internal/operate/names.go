package operate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
)

// fullKind returns the full name of a kind in the running program. The text may be the end of the name, such as Account for
// bank.v1.Account, or an earlier name.
func fullKind(s *session, text string) (string, error) {
	cluster, err := s.cluster()
	if err != nil {
		return "", err
	}
	const advice = " (cajun status)"
	switch found, all := operator.MatchKinds(text, cluster.GetKinds()), namesOf(cluster.GetKinds()); {
	case len(found) == 1:
		return found[0], nil
	case len(found) > 1:
		return "", fmt.Errorf("the actor type %s is ambiguous: use one of %s", human.Clean(text), operator.Enumerate(found, advice))
	case len(all) == 0:
		return "", fmt.Errorf("the cluster has no actor type %s, because no node has hosted actors yet", human.Clean(text))
	default:
		return "", fmt.Errorf("the cluster has no actor type %s: its types are %s", human.Clean(text), operator.Enumerate(all, advice))
	}
}

// namesOf returns the full names of kinds.
func namesOf(kinds []*adminv1.Kind) (all []string) {
	for _, kind := range kinds {
		all = append(all, kind.GetName())
	}
	return all
}

// fullActor returns the full name of the kind, and the key, of KIND/KEY.
func fullActor(s *session, name string) (kind, key string, err error) {
	kind, key, err = splitActor(name)
	if err == nil {
		kind, err = fullKind(s, kind)
	}
	return kind, key, err
}

// kindOrActor is fullActor for KIND/KEY, KIND or nothing. Missing parts are empty.
func kindOrActor(s *session, name string) (kind, key string, err error) {
	if _, _, noKey := splitActor(name); noKey == nil {
		return fullActor(s, name)
	}
	if name != "" {
		kind, err = fullKind(s, name)
	}
	return kind, "", err
}

// shortNames returns the last part of the name of each kind. A part that does not select its kind is replaced by the full name.
func shortNames(kinds []*adminv1.Kind) []string {
	names := namesOf(kinds)
	for i, kind := range names {
		if last := kind[strings.LastIndex(kind, ".")+1:]; slices.Equal(operator.MatchKinds(last, kinds), []string{kind}) {
			names[i] = last
		}
	}
	return names
}

// checkNode returns an error unless the name is empty, or that of a node or of its session.
func checkNode(s *session, node string) error {
	if node == "" {
		return nil
	}
	cluster, err := s.cluster()
	if err != nil || slices.ContainsFunc(cluster.GetMembers(), func(m *adminv1.Member) bool { return m.GetName() == node || m.GetSession() == node }) {
		return err
	}
	return fmt.Errorf("the cluster has no node %s: cajun status lists them", human.Clean(node))
}

// checkMethod returns an error if no kind has a method, which is probably mistyped then. The kind of a selection does not matter,
// because an actor also stores messages for other kinds. Call it only if nothing has matched, because stored messages can be for a
// method that was removed.
func checkMethod(s *session, method string) error {
	if method == "" {
		return nil
	}
	cluster, err := s.cluster()
	if err != nil {
		return err
	}
	advice := "cajun call KIND/KEY lists the methods of an actor type"
	for _, kind := range cluster.GetKinds() {
		for _, name := range kind.GetMethods() {
			if name == method {
				return nil
			} else if strings.EqualFold(name, method) {
				advice = "write " + name
			}
		}
	}
	return fmt.Errorf("nothing matches, and no node hosts an actor type with the method %q: %s", method, advice)
}

// warnOfMethod is checkMethod for an empty list. That does not fail, because it is the right answer for a method that was removed.
func warnOfMethod(s *session, method string) {
	if err := checkMethod(s, method); err != nil {
		s.warn("warning: %v", err)
	}
}
