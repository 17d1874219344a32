package view

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/cajun-go/cajun/state"
)

// maxName is the length at which PostgreSQL cuts names.
const maxName = 63

// Names returns the possible names of a kind's view, the best one first: cart_item, shop_cart_item and shop_v1_cart_item for
// shop.v1.CartItem. The last one has a hash. The name of a collection follows in each of them, unless c is nil.
func Names(kind string, c *state.CollectionTable) []string {
	var all, plain []string
	for part := range strings.SplitSeq(kind, ".") {
		all = append(all, snake(part))
		if !isVersion(part) {
			plain = append(plain, snake(part))
		}
	}
	full := strings.Join(all, "_")
	rows := ""
	unique := kind
	if c != nil {
		rows, unique = "_"+snake(c.Name), fmt.Sprintf("%s/%d", kind, c.Number)
	}
	return slices.Compact([]string{fit(all[len(all)-1] + rows), fit(strings.Join(plain, "_") + rows), fit(full + rows),
		fit(full + rows + "_" + hash(unique))})
}

func isVersion(part string) bool {
	return len(part) > 1 && part[0] == 'v' && unicode.IsDigit(rune(part[1]))
}

// snake returns cart_item for CartItem, and http_client for HTTPClient.
func snake(name string) string {
	var b strings.Builder
	runes := []rune(name)
	for i, r := range runes {
		if unicode.IsUpper(r) && i > 0 && runes[i-1] != '_' && (!unicode.IsUpper(runes[i-1]) || (i+1 < len(runes) && unicode.IsLower(runes[i+1]))) {
			b.WriteByte('_')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}

// Schemas returns the possible schemas for the views of a store, the best one first: actors for cajun, and actors_prod for
// cajun_prod.
func Schemas(store string) []string {
	names := []string{fit(store + "_actors"), fit(store + "_actors_" + hash(store))}
	if rest, ok := strings.CutPrefix(store, "cajun"); ok && (rest == "" || rest[0] == '_') {
		return append([]string{fit("actors" + rest)}, names...)
	}
	return names
}

// fit replaces the end of a long name by a hash, so that two such names stay different.
func fit(name string) string {
	if len(name) <= maxName {
		return name
	}
	return name[:maxName-hashLength-1] + "_" + hash(name)
}

const hashLength = 12

func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:hashLength/2])
}

// Quote returns a name for SQL.
func Quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// Literal returns a text for SQL. It does not depend on the setting standard_conforming_strings.
func Literal(text string) string {
	return "E'" + strings.NewReplacer(`'`, `''`, `\`, `\\`).Replace(text) + "'"
}

// bytea returns bytes for SQL.
func bytea(raw string) string { return "decode('" + hex.EncodeToString([]byte(raw)) + "', 'hex')" }
