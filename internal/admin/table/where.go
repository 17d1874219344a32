package table

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// maxWhere bounds the length of a condition, and so its depth.
const maxWhere = 2000

// truth is the result of a condition. A comparison with null is unknown, as in SQL.
type truth int

const (
	no truth = iota
	unknown
	yes
)

func truthOf(b bool) truth {
	if b {
		return yes
	}
	return no
}

// condition is a parsed text, or a part of it.
type condition struct {
	test func(query.Stored) truth
	// limits hold for each actor that passes the test. If hasOnlyLimits is true, the reverse is also true.
	limits        []limit
	hasOnlyLimits bool
}

// limit compares a field with a value. It never holds for null.
type limit struct {
	field
	operand any
	// orders has the results of column.Compare for which it holds.
	orders []int
}

func (l limit) holds(value any) bool {
	return slices.Contains(l.orders, column.Compare(value, l.operand))
}

// parser reads this grammar. Its first error ends the text.
//
//	any  = all {"or" all}
//	all  = one {"and" one}
//	one  = "not" one | "(" any ")" | column test
//	test = operator value | "is" ["not"] "null" | ["not"] ("like" value | "in" "(" value {"," value} ")")
type parser struct {
	state  protoreflect.MessageDescriptor
	tokens []string
	err    error
}

// parseWhere returns the condition in a text. An empty text is true for all actors.
func parseWhere(state protoreflect.MessageDescriptor, text string) (condition, error) {
	if len(text) > maxWhere {
		return condition{}, fmt.Errorf("the condition has more than %d bytes", maxWhere)
	}
	token := regexp.MustCompile(`'(?:[^']|'')*'|"(?:[^"]|"")*"|[<>!=]+|[^\s'"<>!=(),]+|\S`)
	p := &parser{state: state, tokens: token.FindAllString(text, -1)}
	if len(p.tokens) == 0 {
		return condition{test: func(query.Stored) truth { return yes }, hasOnlyLimits: true}, nil
	}
	c := p.any()
	if len(p.tokens) > 0 {
		p.expected(`"and" or "or"`)
	}
	return c, p.err
}

func (p *parser) fail(err error) {
	p.err = cmp.Or(p.err, err)
	p.tokens = nil
}

func (p *parser) expected(what string) {
	found := "its end"
	if len(p.tokens) > 0 {
		found = fmt.Sprintf("%.40q", p.tokens[0])
	}
	p.fail(fmt.Errorf("the condition needs %s in place of %s: write it like cents > 100 and owner = 'Ann Lee'", what, found))
}

// accept takes the next token if it is this word.
func (p *parser) accept(word string) bool {
	if len(p.tokens) == 0 || !strings.EqualFold(p.tokens[0], word) {
		return false
	}
	p.tokens = p.tokens[1:]
	return true
}

func (p *parser) need(word string) {
	if !p.accept(word) {
		p.expected(strconv.Quote(word))
	}
}

// word takes a name or a value, and removes its quotes.
func (p *parser) word(what string) string {
	if len(p.tokens) == 0 || strings.ContainsAny(p.tokens[0][:1], "<>!=(),") || p.tokens[0] == "'" || p.tokens[0] == `"` {
		p.expected(what)
		return ""
	}
	word := p.tokens[0]
	quote := p.tokens[0][:1]
	p.tokens = p.tokens[1:]
	if quote == "'" || quote == `"` {
		return strings.ReplaceAll(word[1:len(word)-1], quote+quote, quote)
	}
	return word
}

func (p *parser) any() condition {
	c := p.all()
	if p.accept("or") {
		return either(c, p.any())
	}
	return c
}

func (p *parser) all() condition {
	c := p.one()
	if p.accept("and") {
		return both(c, p.all())
	}
	return c
}

func both(x, y condition) condition {
	return condition{test: func(a query.Stored) truth { return min(x.test(a), y.test(a)) }, limits: slices.Concat(x.limits, y.limits),
		hasOnlyLimits: x.hasOnlyLimits && y.hasOnlyLimits}
}

func either(x, y condition) condition {
	return condition{test: func(a query.Stored) truth { return max(x.test(a), y.test(a)) }}
}

func not(c condition) condition {
	return condition{test: func(a query.Stored) truth { return yes - c.test(a) }}
}

func (p *parser) one() condition {
	if p.accept("not") {
		return not(p.one())
	}
	if p.accept("(") {
		defer p.need(")")
		return p.any()
	}
	f, err := findField(p.state, p.word("a column"))
	switch {
	case err != nil:
		p.fail(err)
	case f.isJSON():
		p.fail(fmt.Errorf("%s has several values: compare a field in it, or use SQL", f.name))
	case p.accept("is"):
		wanted := !p.accept("not")
		p.need("null")
		return condition{test: func(a query.Stored) truth { return truthOf(f.value(a) == nil == wanted) }}
	case p.accept("not"):
		return not(p.test(f))
	default:
		return p.test(f)
	}
	return condition{}
}

func (p *parser) test(f field) condition {
	switch {
	case p.accept("like"):
		wildcards := strings.NewReplacer(`\\%`, "%", `\\_`, "_", "%", ".*", "_", ".")
		pattern, err := regexp.Compile("(?s)^" + wildcards.Replace(regexp.QuoteMeta(p.word("a pattern"))) + "$")
		if err != nil {
			p.fail(err)
		}
		return unlessNull(f, func(v any) bool { return pattern.MatchString(f.format(v)) })
	case p.accept("in"):
		p.need("(")
		c := p.comparison(f, 0)
		listed := c.limits
		for p.accept(",") {
			next := p.comparison(f, 0)
			listed = append(listed, next.limits...)
			c = either(c, next)
		}
		p.need(")")
		if len(listed) > 1 {
			c.limits = around(listed)
		}
		return c
	}
	for operator, orders := range map[string][]int{"=": {0}, "==": {0}, "!=": {-1, 1}, "<>": {-1, 1}, "<": {-1}, "<=": {-1, 0}, ">": {1}, ">=": {0, 1}} {
		if p.accept(operator) {
			return p.comparison(f, orders...)
		}
	}
	p.expected("one of = != < <= > >= like in is")
	return condition{}
}

// around returns the limits of the smallest range that contains the operands of some limits of one field.
func around(listed []limit) []limit {
	compare := func(x, y limit) int { return column.Compare(x.operand, y.operand) }
	low := slices.MinFunc(listed, compare)
	high := slices.MaxFunc(listed, compare)
	low.orders = []int{0, 1}
	high.orders = []int{-1, 0}
	return []limit{low, high}
}

// comparison takes a value. The condition is true if the field compares to it with one of these results.
func (p *parser) comparison(f field, orders ...int) condition {
	if len(p.tokens) > 0 && strings.EqualFold(p.tokens[0], "null") {
		p.fail(fmt.Errorf("nothing compares to null: write %s is null", f.name))
	}
	wanted, err := f.parse(p.word("a value"))
	if err != nil {
		p.fail(err)
	}
	l := limit{f, wanted, orders}
	c := unlessNull(f, l.holds)
	if isRange := !slices.Equal(orders, []int{-1, 1}); isRange {
		c.limits = []limit{l}
		c.hasOnlyLimits = true
	}
	return c
}

func unlessNull(f field, fits func(any) bool) condition {
	return condition{test: func(a query.Stored) truth {
		if v := f.value(a); v != nil {
			return truthOf(fits(v))
		}
		return unknown
	}}
}
