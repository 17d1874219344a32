package effect

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// secrets has the texts that the values of hidden fields usually have in the arguments of statements. An argument is only a
// text, so nothing else tells which fields it is made of.
type secrets map[string]bool

const (
	// minPart is the length of a secret that is looked for in all arguments. Shorter ones are part of too many.
	minPart = 4
	// maxSearch bounds the bytes that are compared for one argument. One that needs more is hidden.
	maxSearch = 64 << 20
)

// addMessage adds the hidden values of a message, at any depth. All values are hidden if isHidden is true.
func (s secrets) addMessage(m protoreflect.Message, types column.Types, isHidden bool) {
	if m == nil {
		return
	}
	get := func(n protoreflect.FieldNumber) protoreflect.Value { return m.Get(m.Descriptor().Fields().ByNumber(n)) }
	switch name := m.Descriptor().FullName(); {
	case name == column.Timestamp && isHidden:
		s[time.Unix(get(1).Int(), 0).UTC().Format(time.DateOnly)] = true
	case name == column.Any:
		if t, err := types.FindMessageByURL(get(1).String()); err == nil {
			if content := t.New(); difference.Decode(get(2).Bytes(), content) == nil {
				s.addMessage(content, types, isHidden)
			}
		}
	}
	for f, v := range m.Range {
		isHidden := isHidden || column.IsHidden(f)
		switch {
		case f.IsList():
			for i := range v.List().Len() {
				s.add(f, v.List().Get(i), types, isHidden)
			}
		case f.IsMap():
			for key, value := range v.Map().Range {
				s.add(f.MapKey(), key.Value(), types, isHidden)
				s.add(f.MapValue(), value, types, isHidden)
			}
		default:
			s.add(f, v, types, isHidden)
		}
	}
}

func (s secrets) add(f protoreflect.FieldDescriptor, v protoreflect.Value, types column.Types, isHidden bool) {
	if f.Message() != nil {
		s.addMessage(v.Message(), types, isHidden)
	}
	if f.Message() != nil || !isHidden {
		return
	}
	switch x := v.Interface().(type) {
	case []byte:
		s[string(x)], s[hex.EncodeToString(x)], s[base64.StdEncoding.EncodeToString(x)] = true, true, true
	case protoreflect.EnumNumber:
		s[v.String()], s[column.Format(f, int64(x))] = true, true
	case bool:
		s[v.String()], s[v.String()[:1]] = true, true
	case float32:
		s[v.String()], s[strconv.FormatFloat(float64(x), 'f', -1, 32)], s[strconv.FormatFloat(float64(x), 'f', -1, 64)] = true, true, true
	case float64:
		s[v.String()], s[strconv.FormatFloat(x, 'f', -1, 64)] = true, true
	default:
		s[v.String()] = true
	}
	delete(s, "")
}

// areIn reports whether an argument is a secret or contains one: as JSON, in an array or a row, as bytes, or in a longer text.
func (s secrets) areIn(arg string) bool {
	if len(s) == 0 || arg == "" {
		return false
	}
	if s[arg] || len(s)*len(arg) > maxSearch {
		return true
	}
	isComposed := strings.ContainsAny(arg[:1], `{[("`)
	escape := regexp.MustCompile(`(?s)(\\u[0-9a-fA-F]{4})+|\\x([0-9a-f]{2})+|\\.|""`)
	for range 3 { // JSON in an array has two levels of escapes
		for secret := range s {
			if (len(secret) >= minPart && !isNumber(secret) && strings.Contains(arg, secret)) ||
				((len(secret) >= minPart || isComposed) && hasWord(arg, secret)) {
				return true
			}
		}
		arg = escape.ReplaceAllStringFunc(arg, unescape)
	}
	return false
}

func isNumber(text string) bool { return strings.Trim(text, "-.0123456789") == "" }

// hasWord reports whether a text has a word that no digit continues, and no letter unless it is a long number.
func hasWord(text, word string) bool {
	continues := func(r rune, _ int) bool { return unicode.IsDigit(r) || (len(word) < minPart && unicode.IsLetter(r)) }
	for at := 0; ; at++ {
		n := strings.Index(text[at:], word)
		at += n
		if n < 0 {
			return false
		}
		// A long number is not part of another one by chance, and the bytes of a message can have any neighbours.
		if len(word) >= 2*minPart || (!continues(utf8.DecodeLastRuneInString(text[:at])) && !continues(utf8.DecodeRuneInString(text[at+len(word):]))) {
			return true
		}
	}
}

// unescape returns what an escape of JSON or PostgreSQL stands for.
func unescape(escape string) (text string) {
	if digits, ok := strings.CutPrefix(escape, `\x`); ok && digits != "" {
		raw, _ := hex.DecodeString(digits) // the pattern has checked them
		return string(raw)
	}
	if json.Unmarshal([]byte(`"`+escape+`"`), &text) != nil {
		return escape[1:]
	}
	return text
}
