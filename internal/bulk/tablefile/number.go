package tablefile

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// marks has what the numbers of a column have shown about its decimal mark.
type marks struct {
	hasPoint, hasComma bool
	// doubt is the fault of the first number such as 1.234. The reader has taken it as a fraction.
	doubt *Error
}

// number is a number without the marks between its digits.
type number struct {
	sign, whole, fraction, exponent string
}

const (
	askMark  = "the mark can be a decimal mark or divide thousands: add --decimal point or --decimal comma"
	noNumber = "the value is no number: write it like 1234 or -12.5, without a unit"
)

// errNaN refuses what programs for data analysis write for a missing number.
var errNaN = errors.New("if this stands for no value, add --null 'NaN', or else --exact")

// parseNumber returns the bits of a number. isLiteral is true for a number of JSON, whose mark is certain.
func (e *encoder) parseNumber(kind protoreflect.Kind, text string, isLiteral bool) (uint64, error) {
	if kind == protoreflect.DoubleKind || kind == protoreflect.FloatKind {
		return e.parseFloat(kind, text, isLiteral)
	}
	if !isDigits(strings.TrimPrefix(text, "-")) {
		n, err := e.splitNumber(text, isLiteral, false)
		if err == nil {
			text, err = n.integer(e.options.Exact)
		}
		if err != nil {
			return 0, err
		}
	}
	size := 64
	isSigned := true
	switch kind {
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		size = 32
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		size = 32
		isSigned = false
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		isSigned = false
	}
	if isSigned {
		if n, err := strconv.ParseInt(text, 10, size); err == nil {
			return uint64(n), nil
		}
	} else if n, err := strconv.ParseUint(text, 10, size); err == nil {
		return n, nil
	}
	return 0, fmt.Errorf("the number does not fit into the type %v: correct it", kind)
}

// integer returns the digits of a whole number. Unless isExact, an exponent must not add zeros, which may stand for lost digits.
func (n number) integer(isExact bool) (string, error) {
	digits := n.whole + n.fraction
	point := len(n.whole)
	if n.exponent != "" {
		shift, err := strconv.ParseInt(n.exponent, 10, 8)
		point += int(shift)
		if err != nil {
			return "", errors.New("the exponent of a whole number must be from -128 to 127: correct it")
		}
		if point > len(digits) && !isExact {
			return "", errors.New(lostDigits + ", or add --exact if the missing digits are zeros")
		}
		digits += strings.Repeat("0", max(0, point-len(digits)))
	}
	point = max(point, 0)
	if strings.Trim(digits[point:], "0") != "" {
		return "", errors.New("the field takes only whole numbers: round the value, or convert it to the unit of the field")
	}
	return n.sign + "0" + digits[:point], nil
}

func (e *encoder) parseFloat(kind protoreflect.Kind, text string, isLiteral bool) (uint64, error) {
	whole, fraction, hasPoint := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	switch {
	case isLiteral && text[0] <= '9', isDigits(whole) && !hasPoint:
	case isDigits(whole) && isDigits(fraction) && len(fraction) != 3 && e.decimal != ',':
		e.column.marks.hasPoint = true
	case text == "NaN" && !e.options.Exact:
		return 0, errNaN
	case text == "NaN", strings.EqualFold(strings.TrimLeft(text, "+-"), "inf"), strings.EqualFold(strings.TrimLeft(text, "+-"), "infinity"):
	default:
		n, err := e.splitNumber(text, isLiteral, true)
		if err != nil {
			return 0, err
		}
		text = strings.TrimSuffix(n.sign+n.whole+"."+n.fraction+"e"+n.exponent, "e")
	}
	if kind == protoreflect.FloatKind {
		if value, err := strconv.ParseFloat(text, 32); err == nil {
			return uint64(math.Float32bits(float32(value))), nil
		}
	} else if value, err := strconv.ParseFloat(text, 64); err == nil {
		return math.Float64bits(value), nil
	}
	return 0, fmt.Errorf("the number does not fit into the type %v: correct it", kind)
}

// splitNumber reads a number as people write it.
func (e *encoder) splitNumber(text string, isLiteral, isFloat bool) (n number, err error) {
	rest := text
	rest, n.sign = cutSign(rest)
	if rest == "" {
		return n, errors.New(noNumber)
	}
	if at := strings.IndexAny(rest, "eE"); at >= 0 {
		rest, n.exponent = rest[:at], rest[at+1:]
		if !isDigits(strings.TrimPrefix(strings.TrimPrefix(n.exponent, "+"), "-")) {
			return n, errors.New(noNumber)
		}
	}
	switch {
	case isLiteral:
		return n, n.read(rest, '.')
	case e.decimal != 0:
		if n.read(rest, e.decimal) != nil {
			return n, errors.New("the value is no number with the mark of --decimal: correct one of them")
		}
		return n, nil
	case isDigits(rest):
		n.whole = rest
		return n, nil
	}
	withComma := n
	isPoint := n.read(rest, '.') == nil
	isComma := withComma.read(rest, ',') == nil
	m := &e.column.marks
	switch {
	case !isPoint && !isComma:
		return n, errors.New(noNumber)
	case !isPoint:
		m.hasComma = true
		return withComma, nil
	case !isComma:
		m.hasPoint = true
	case n == withComma:
	case !isFloat || n.fraction == "" || len(e.doubtful) > MaxColumns:
		return n, errors.New(askMark)
	case m.doubt == nil:
		m.doubt = e.column.fault(text, errors.New(askMark))
		m.doubt.Line, e.doubtful = e.lineNumber, append(e.doubtful, m)
	}
	return n, nil
}

func cutSign(text string) (rest, sign string) {
	for _, minus := range [...]string{"-", "\u2212"} {
		if rest, ok := strings.CutPrefix(text, minus); ok {
			return rest, "-"
		}
	}
	return strings.TrimPrefix(text, "+"), ""
}

// read takes the digits of a text with a decimal mark.
func (n *number) read(text string, mark byte) error {
	n.whole, n.fraction, _ = strings.Cut(text, string(mark))
	isValid := n.fraction == "" || isDigits(n.fraction)
	switch {
	case n.whole == "":
		isValid = isValid && n.fraction != ""
	case !isDigits(n.whole):
		n.whole = ungroup(n.whole)
		isValid = isValid && n.whole != "" && n.exponent == ""
	}
	if !isValid {
		return strconv.ErrSyntax
	}
	return nil
}

// ungroup returns the digits of a number such as 1,234,567 or 12,34,567, or "".
func ungroup(text string) string {
	for _, mark := range [...]string{",", ".", " ", "'", "\u00a0", "\u202f", "\u2019"} {
		first, rest, found := strings.Cut(text, mark)
		if !found {
			continue
		}
		if !isDigits(first) || len(first) > 3 || first[0] == '0' {
			return ""
		}
		for found {
			var group string
			group, rest, found = strings.Cut(rest, mark)
			if !isDigits(group) || (len(group) != 3 && (len(group) != 2 || !found || mark != ",")) {
				return ""
			}
		}
		return strings.ReplaceAll(text, mark, "")
	}
	return ""
}

func isDigits(text string) bool { return text != "" && countDigits(text) == len(text) }

func countDigits(text string) (n int) {
	for n < len(text) && text[n] >= '0' && text[n] <= '9' {
		n++
	}
	return n
}
