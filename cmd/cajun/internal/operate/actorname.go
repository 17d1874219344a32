package operate

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"golang.org/x/text/unicode/norm"
)

// This file writes and reads the names of actors. People can copy a printed name into another command, in every shell.
//
// A name is KIND/KEY. Most keys have only characters that people see, and that shells leave alone. A key with another
// character is written as KIND:KEY, with percent-encoding as in URLs: Account:alice%0A. No kind contains a colon, so
// the key in KIND/KEY never needs an escape.

// hidden stands for a key that the caller may not see.
const hidden = "(hidden)"

// actorName returns the name of an actor. The key is empty if the caller may not see it.
func actorName(kind, key string) string {
	switch escaped := escape(key); {
	case key == "":
		return kind + "/" + hidden
	case escaped != strings.ReplaceAll(key, "%", "%25"):
		return kind + ":" + escaped
	}
	return kind + "/" + key
}

// escape returns the key with percent-encoding.
func escape(key string) string {
	var out strings.Builder
	visible := false
	begin := 0 // whether the last character is visible, and where the visible ones begin
	composed := norm.NFC.IsNormalString(key)
	for i, r := range key {
		end := i + utf8.RuneLen(r)
		// A combining mark would change the character before it, which can belong to an escape. With a and an accent, it would
		// look like the single character á, which is another key.
		visible = isPlain(r) && (visible || !unicode.IsMark(r)) && (composed || norm.NFC.IsNormalString(key[begin:end]))
		if visible {
			out.WriteRune(r)
			continue
		}
		begin = end
		for _, b := range []byte(string(r)) {
			fmt.Fprintf(&out, "%%%02X", b)
		}
	}
	return out.String()
}

// isPlain reports whether people can see a character, and all shells leave it alone within a word.
func isPlain(r rune) bool {
	const quotes = "‘’‚‛“”„" // PowerShell takes them for ASCII quotes
	if r < utf8.RuneSelf {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.,:=@+/", r)
	}
	return isVisible(r) && !strings.ContainsRune(quotes, r)
}

// isVisible reports whether people can see a character.
func isVisible(r rune) bool {
	const brailleBlank = '\u2800'
	return unicode.IsPrint(r) && r != ' ' && r != brailleBlank &&
		!unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// splitActor returns the parts of a name. The key in KIND/KEY may contain slashes and colons.
func splitActor(name string) (kind, key string, err error) {
	end := strings.IndexAny(name, "/:")
	if end > 0 {
		kind = name[:end]
		key = name[end+1:]
	}
	if kind != "" && name[end] == ':' {
		key, err = url.PathUnescape(key)
		if err != nil {
			return "", "", fmt.Errorf("the key in %q has a wrong escape: write %%25 for a percent sign, or KIND/KEY without escapes",
				name)
		}
	}
	switch {
	case key == "":
		return "", "", fmt.Errorf("%q is not an actor: write KIND/KEY, such as Account/alice", name)
	case !utf8.ValidString(key):
		return "", "", fmt.Errorf("the key in %q is not UTF-8, so no actor can have it", name)
	}
	return kind, key, nil
}

// oneActor accepts one argument, KIND/KEY.
func oneActor(_ *cobra.Command, args []string) error {
	if len(args) != 1 {
		return errors.New("name one actor as KIND/KEY, such as Account/alice")
	}
	_, _, err := splitActor(args[0])
	return err
}

// actorAndPart accepts two arguments: KIND/KEY, and a part of the actor. usage is the error for another number.
func actorAndPart(usage string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) != 2 {
			return errors.New(usage)
		}
		return oneActor(cmd, args[:1])
	}
}
