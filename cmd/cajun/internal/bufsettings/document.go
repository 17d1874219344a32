package bufsettings

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"
	"go.yaml.in/yaml/v3"
)

// document is a YAML file that is edited in memory. An edit only inserts text, so the user's
// comments, empty lines and indentation stay.
type document struct {
	path   string
	exists bool
	saved  string // the content on disk
	text   string
}

// readDocument reads a file. A file that does not exist begins with the text initial.
func readDocument(path, initial string) (*document, error) {
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return &document{path: path, saved: initial, text: initial}, nil
	}
	if err != nil {
		return nil, err
	}
	return &document{path: path, exists: true, saved: string(content), text: string(content)}, nil
}

// diff returns the edits as a unified diff of a file with a name.
func (d *document) diff(name string) string {
	edits := udiff.Lines(d.saved, d.text)
	for i := range edits {
		limit := len(d.saved)
		if i+1 < len(edits) {
			limit = edits[i+1].Start
		}
		edits[i] = moveDown(edits[i], d.saved[:limit])
	}
	diff, err := udiff.ToUnified("a/"+name, "b/"+name, d.saved, edits, udiff.DefaultContextLines)
	if err != nil {
		panic(err) // the edits are sorted, and do not overlap
	}
	return diff
}

// moveDown returns the last insertion that has the same result as an edit. A new item that ends like the one
// before it then appears as a whole, and not in the middle of that one.
func moveDown(edit udiff.Edit, text string) udiff.Edit {
	for edit.Start == edit.End {
		line, rest, ok := strings.Cut(edit.New, "\n")
		line += "\n"
		if !ok || !strings.HasPrefix(text[edit.End:], line) {
			break
		}
		at := edit.End + len(line)
		edit = udiff.Edit{Start: at, End: at, New: rest + line}
	}
	return edit
}

// keys lead from the root of a document to a value. Each is a string for a mapping, or an int for a list.
type keys []any

func (k keys) with(more ...any) keys { return slices.Concat(k, more) }

// String returns the keys in the form inputs[0].paths.
func (k keys) String() string {
	var text strings.Builder
	for _, key := range k {
		if index, ok := key.(int); ok {
			fmt.Fprintf(&text, "[%d]", index)
		} else {
			fmt.Fprintf(&text, ".%s", key)
		}
	}
	return strings.TrimPrefix(text.String(), ".")
}

// errNoPlace means that inserted text cannot change only the intended list.
var errNoPlace = errors.New("the YAML has an anchor, an alias or another unusual form there")

// add adds an item to a list, and creates the list and its parents if they are missing.
func (d *document) add(list keys, item any) error {
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(d.text), &root); err != nil {
		return err
	}
	if len(root.Content) == 0 {
		return errNoPlace
	}

	key, node, missing := descend(root.Content[0], list)
	addition := withItem(nil, missing, item)
	lines := slices.Collect(strings.Lines(d.text))
	switch {
	case node.Anchor != "" || node.Kind == yaml.AliasNode:
		return errNoPlace
	case node.Style&yaml.FlowStyle != 0:
		lines = insertInFlow(lines, node, addition)
	case node.Kind != yaml.ScalarNode:
		lines = d.insertBlock(lines, endOfBlock(lines, node), node.Column-1, addition)
	case key != nil: // a key without a value
		lines = d.insertBlock(lines, key.Line, key.Column+1, addition)
	}

	edited := strings.Join(lines, "")
	if !addsOnly(d.text, edited, list, item) {
		return errNoPlace
	}
	d.text = edited
	return nil
}

// descend follows the keys as far as they exist. It returns the last key and value that it has found.
func descend(node *yaml.Node, path keys) (key, value *yaml.Node, missing keys) {
	for ; len(path) > 0; path = path[1:] {
		nextKey, next := child(node, path[0])
		if next == nil {
			break
		}
		key = nextKey
		node = next
	}
	return key, node, path
}

// child returns an entry of a mapping or an item of a list, or nil.
func child(node *yaml.Node, name any) (key, value *yaml.Node) {
	index, isIndex := name.(int)
	if isIndex && node.Kind == yaml.SequenceNode {
		return nil, node.Content[index]
	}
	if node.Kind != yaml.MappingNode {
		return nil, nil
	}
	for entry := range slices.Chunk(node.Content, 2) {
		if entry[0].Value == name {
			return entry[0], entry[1]
		}
	}
	return nil, nil
}

// withItem returns a decoded YAML value with an item at the end of one of its lists.
func withItem(value any, list keys, item any) any {
	items, _ := value.([]any)
	if len(list) == 0 {
		return append(items, item)
	}
	if index, ok := list[0].(int); ok && index < len(items) {
		items[index] = withItem(items[index], list[1:], item)
		return items
	}
	entries, ok := value.(map[string]any)
	if !ok {
		entries = map[string]any{}
	}
	name := fmt.Sprint(list[0])
	entries[name] = withItem(entries[name], list[1:], item)
	return entries
}

// addsOnly reports whether the text after means the same as the text before, with one more item.
func addsOnly(before, after string, list keys, item any) bool {
	var old, got, plainItem any
	err := errors.Join(
		yaml.Unmarshal([]byte(before), &old),
		yaml.Unmarshal([]byte(after), &got),
		yaml.Unmarshal([]byte(encode(item)), &plainItem),
	)
	return err == nil && reflect.DeepEqual(got, withItem(old, list, plainItem))
}

// endOfBlock returns the number of the last line of a mapping or a list in block style.
func endOfBlock(lines []string, node *yaml.Node) int {
	last := node.Line
	for i := node.Line; i < len(lines); i++ {
		content := strings.TrimLeft(lines[i], " ")
		if strings.TrimSpace(content) == "" || content[0] == '#' {
			continue
		}
		column := len(lines[i]) - len(content) + 1
		isEntry := node.Kind == yaml.MappingNode || content[0] == '-'
		if column < node.Column || (column == node.Column && !isEntry) {
			break
		}
		last = i + 1
	}
	return last
}

// insertBlock inserts a value after the line with a number.
func (d *document) insertBlock(lines []string, after, indentation int, value any) []string {
	if !strings.HasSuffix(lines[after-1], "\n") {
		lines[after-1] += d.newline()
	}
	block := indent(encode(value), indentation)
	return slices.Insert(lines, after, strings.ReplaceAll(block, "\n", d.newline()))
}

func (d *document) newline() string {
	if strings.Contains(d.saved, "\r\n") {
		return "\r\n"
	}
	return "\n"
}

// insertInFlow inserts the entries of a value at the end of a mapping or a list in flow style.
func insertInFlow(lines []string, node *yaml.Node, value any) []string {
	var flow yaml.Node
	if err := flow.Encode(value); err != nil {
		panic(err) // see encode
	}
	flow.Style = yaml.FlowStyle
	entries := strings.TrimSpace(encode(&flow))
	entries = entries[1 : len(entries)-1]

	first := []rune(lines[node.Line-1])
	before := strings.Join(lines[:node.Line-1], "") + string(first[:node.Column-1])
	rest := string(first[node.Column-1:]) + strings.Join(lines[node.Line:], "")
	end := endOfFlow(rest)
	if !strings.ContainsAny(rest[end-1:end], "[{,") {
		entries = ", " + entries
	}
	return []string{before, rest[:end], entries, rest[end:]}
}

// flowToken matches a quoted text, a comment, or any other character that is not white space.
var flowToken = regexp.MustCompile(`"(?:\\.|[^"\\])*"|'[^']*'|#.*|\S`)

// endOfFlow returns the offset after the last token before the bracket that closes the first one.
func endOfFlow(text string) (end int) {
	depth := 0
	for _, token := range flowToken.FindAllStringIndex(text, -1) {
		switch text[token[0]] {
		case '#':
			continue
		case '[', '{':
			depth++
		case ']', '}':
			depth--
		}
		if depth == 0 && end > 0 {
			break
		}
		end = token[1]
	}
	return end
}

// encode returns a value in block style. The values of this package can always be encoded.
func encode(value any) string {
	var text strings.Builder
	encoder := yaml.NewEncoder(&text)
	encoder.SetIndent(2)
	if err := encoder.Encode(value); err != nil {
		panic(err)
	}
	return text.String()
}

func indent(text string, spaces int) string {
	var indented strings.Builder
	for line := range strings.Lines(text) {
		indented.WriteString(strings.Repeat(" ", spaces) + line)
	}
	return indented.String()
}
