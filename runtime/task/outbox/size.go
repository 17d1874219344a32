package outbox

import statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

// messageSize is about what a message takes in memory besides its request and its headers, in bytes.
const messageSize = 1 << 10

// SizeOf estimates the bytes that a message takes in memory.
func SizeOf(m *statev1.Message) int {
	size := messageSize + len(m.GetPayload())
	for name, value := range m.GetHeaders() {
		size += len(name) + len(value)
	}
	return size
}

func (o *Outbox) count(bytes int) {
	if o.CountBytes != nil {
		o.CountBytes(bytes)
	}
}
