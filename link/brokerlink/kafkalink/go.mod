module github.com/cajun-go/cajun/link/brokerlink/kafkalink

go 1.27.0

replace github.com/cajun-go/cajun => ../../../

require (
	github.com/cajun-go/cajun v0.0.0-20270109131613-91858aaa41d7
	github.com/twmb/franz-go v1.22.6
	github.com/twmb/franz-go/pkg/kadm v1.20.1
	github.com/twmb/franz-go/pkg/kfake v0.0.0-20260918054303-01f206a7e32c
	github.com/twmb/franz-go/pkg/kmsg v1.15.3
)

require (
	connectrpc.com/connect/v2 v2.2.0 // indirect
	github.com/coder/websocket v1.8.17 // indirect
	github.com/klauspost/compress v1.21.0 // indirect
	github.com/pierrec/lz4/v4 v4.2.1 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)
