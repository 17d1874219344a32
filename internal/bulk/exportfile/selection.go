package exportfile

import (
	"errors"
	"fmt"
	"unicode/utf8"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/state"
)

// CheckSelection returns an error unless a selection is some kinds, an actor of one kind, or a home. It does not look up the names.
func CheckSelection(of *adminv1.Selection) error {
	key := of.GetKey() + of.GetName()
	kinds := len(of.GetKinds())
	isHome := of.GetOption() != ""
	switch {
	case isHome != (of.GetName() != ""), isHome == (kinds > 0), of.GetKey() != "" && kinds != 1, isHome && state.HomeOf(key) != key:
		return errors.New("name some kinds, an actor of one kind, or a home without a slash")
	case len(key) > state.MaxKeyBytes || !utf8.ValidString(key):
		return fmt.Errorf("a key or the name of a home has at most %d bytes of UTF-8", state.MaxKeyBytes)
	case kinds > maxKinds:
		return fmt.Errorf("name at most %d kinds", maxKinds)
	}
	return nil
}
