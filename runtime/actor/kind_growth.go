package actor

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file warns about states that grow, long before they reach the limit of a commit.

const (
	// grownState is the size of a state in bytes above which the node warns.
	grownState = 64 << 10
	// maxFieldPath is the highest number of names in the path of a field in the warning.
	maxFieldPath = 8
)

// noteSize logs the first state of the kind that is larger than grownState.
func (a *activation) noteSize(encoded []byte) {
	k := a.shard.kind
	if len(encoded) <= grownState || k.hasGrown.Load() {
		return
	}
	if hasWarned := k.hasGrown.Swap(true); hasWarned {
		return
	}

	field, size := largestField(k.State(), encoded)
	a.shard.node.Logger.Warn("a state has more than 64 KiB, and each change writes all of it: this field has grown, and belongs in a "+
		"collection", "kind", a.self.Kind(), "field", field, "field_bytes", size, "state_bytes", len(encoded))
}

// largestField returns the path of the field that has the most bytes in an encoded message, and their number. The path leads through
// single messages, and ends at a list or a map, so it has no keys.
func largestField(m protoreflect.MessageDescriptor, encoded []byte) (path string, size int) {
	var names []string
	for len(encoded) > 0 && len(names) < maxFieldPath {
		sizes, contents := fieldSizes(encoded)
		if len(sizes) == 0 {
			break
		}
		number := slices.MaxFunc(slices.Sorted(maps.Keys(sizes)), func(a, b protowire.Number) int { return cmp.Compare(sizes[a], sizes[b]) })
		f := m.Fields().ByNumber(number)
		size = sizes[number]
		if f == nil { // another program has declared it
			names = append(names, strconv.Itoa(int(number)))
			break
		}
		names = append(names, string(f.Name()))
		if f.Message() == nil || f.Cardinality() == protoreflect.Repeated {
			break
		}
		m = f.Message()
		encoded = contents[number]
	}
	return strings.Join(names, "."), size
}

// fieldSizes returns the number of bytes of each field in an encoded message, and the last value of the fields that may be messages.
func fieldSizes(encoded []byte) (sizes map[protowire.Number]int, contents map[protowire.Number][]byte) {
	sizes = make(map[protowire.Number]int)
	contents = make(map[protowire.Number][]byte)
	for {
		number, wire, n := protowire.ConsumeField(encoded)
		if n < 0 { // the end
			return sizes, contents
		}
		switch value := encoded[protowire.SizeTag(number):n]; wire {
		case protowire.BytesType:
			contents[number], _ = protowire.ConsumeBytes(value)
		case protowire.StartGroupType:
			contents[number], _ = protowire.ConsumeGroup(number, value)
		}
		sizes[number] += n
		encoded = encoded[n:]
	}
}
