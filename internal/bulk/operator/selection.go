// Package operator has what the command cajun and package bulk share as clients of BulkService: the text of a selection, the release of
// held work, and the erasure from histories.
package operator

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// ParseSelection reads a home such as tenant/acme, kinds such as Account or Account,Mailbox, or an actor such as Account/alice. After a
// colon in the place of the slash, the key has percent-encoding. The fields Name, Names and Home of the kinds count, and the result has each Name.
//
// A kind may be the end of its name, an earlier name, or have another letter case. An option home comes before a kind, whose full name
// always means the kind.
func ParseSelection(text string, kinds []*adminv1.Kind) (*adminv1.Selection, error) {
	name := text
	key := ""
	hasKey := false
	if end := strings.IndexAny(text, "/:"); end >= 0 {
		name = text[:end]
		key = text[end+1:]
		hasKey = true
		if text[end] == ':' {
			var err error
			key, err = url.PathUnescape(key)
			if err != nil {
				return nil, fmt.Errorf("the key in %q has a wrong escape: write %%25 for a percent sign, or a slash and no escapes", text)
			}
		}
	}
	if name == "" || (hasKey && key == "") || !utf8.ValidString(key) {
		return nil, fmt.Errorf("%q selects nothing: write a home such as tenant/acme, a kind such as Account, or an actor such as Account/alice", text)
	}
	isHome := slices.ContainsFunc(kinds, func(k *adminv1.Kind) bool { return k.GetHome() == name })
	switch {
	case isHome && !hasKey:
		return nil, fmt.Errorf("%s is the option home of some kinds: add the name of a home, as in %s/acme, or write the full name of a kind", name, name)
	case isHome && strings.Contains(key, "/"):
		return nil, fmt.Errorf("%q is no home, because the name of a home has no slash: write KIND/KEY for one actor", text)
	case isHome:
		return &adminv1.Selection{Option: name, Name: key}, nil
	}
	names := []string{name}
	if len(MatchKinds(name, kinds)) == 0 { // the name of a kind may have a comma
		names = strings.Split(name, ",")
	}
	if hasKey && len(names) > 1 {
		return nil, fmt.Errorf("%q has several kinds and a key: name one actor, or whole kinds such as Account,Mailbox", text)
	}
	of := &adminv1.Selection{Key: key}
	for _, name := range names {
		switch found := MatchKinds(strings.TrimSpace(name), kinds); len(found) {
		case 0:
			return nil, fmt.Errorf("there is no kind and no option home %q: there are %s", name, cmp.Or(Enumerate(choices(kinds), ""), "none"))
		case 1:
			of.Kinds = append(of.Kinds, found[0])
		default:
			return nil, fmt.Errorf("several kinds are called %q: write one of %s", name, Enumerate(found, ""))
		}
	}
	return of, nil
}

// MatchKinds returns the full name of the only kind with this name, or else with this end of its name, or else without regard to case.
// Present names come before earlier ones. If the text is ambiguous, it returns the names of all kinds that fit it best.
func MatchKinds(text string, kinds []*adminv1.Kind) (best []string) {
	isSame := func(name string) bool { return name == text }
	ends := func(name string) bool { return strings.HasSuffix(name, "."+text) }
	resembles := func(name string) bool { return strings.HasSuffix("."+strings.ToLower(name), "."+strings.ToLower(text)) }
	for _, rule := range []struct {
		fits       func(string) bool
		wasEarlier bool
	}{{isSame, false}, {isSame, true}, {ends, false}, {resembles, false}, {ends, true}, {resembles, true}} {
		var found []string
		for _, k := range kinds {
			if rule.fits(k.GetName()) || (rule.wasEarlier && slices.ContainsFunc(k.GetNames(), rule.fits)) {
				found = append(found, k.GetName())
			}
		}
		if len(found) == 1 {
			return found
		} else if best == nil {
			best = found
		}
	}
	return best
}

// choices returns the options home, and then the kinds.
func choices(kinds []*adminv1.Kind) (names []string) {
	for _, k := range kinds {
		if home := k.GetHome() + "/NAME"; k.GetHome() != "" && !slices.Contains(names, home) {
			names = slices.Insert(names, 0, home)
		}
		names = append(names, k.GetName())
	}
	return names
}

// Enumerate returns the first names, because a cluster may have hundreds of kinds. advice follows if some are left out.
func Enumerate(names []string, advice string) string {
	const most = 10
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more%s", strings.Join(names[:most], ", "), len(names)-most, advice)
}
