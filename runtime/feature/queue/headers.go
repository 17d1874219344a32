package queue

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
)

// This file lets the elements that a turn adds to a backlog store their equal headers once. A handler passes the baggage of its caller on
// to each of them, and a copy for each would not fit into a commit.

// longHeader is the size from which any header is shared. Shorter ones often differ between elements, like the ID of a span.
const longHeader = 128

func isShared(name, value string) bool {
	return name == "baggage" || name == "tracestate" || len(value) >= longHeader
}

// encodeElement returns an element in two parts, for collection.Turn.PushShared. Protobuf merges them when it decodes one behind the other.
func encodeElement(row *statev1.StoredTask, version protocol.Version) (own, end []byte, err error) {
	m := row.GetMessage()
	all := m.GetHeaders()
	if len(all) == 0 || version < protocol.V8 {
		own, err = proto.Marshal(row)
		return own, nil, err
	}

	shared := make(map[string]string)
	m.Headers = make(map[string]string)
	defer func() { m.Headers = all }()
	for name, value := range all {
		if isShared(name, value) {
			shared[name] = value
		} else {
			m.Headers[name] = value
		}
	}

	own, err = proto.Marshal(row)
	if err != nil || len(shared) == 0 {
		return own, nil, err
	}
	end, err = proto.MarshalOptions{Deterministic: true}.Marshal(&statev1.StoredTask{Message: &statev1.Message{Headers: shared}})
	return own, end, err
}
