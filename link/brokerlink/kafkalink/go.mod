module github.com/cajun-go/cajun/link/brokerlink/kafkalink

go 1.26.0

replace github.com/cajun-go/cajun => ../../../

require (
	github.com/cajun-go/cajun v0.0.0-20270105165144-23ee64e69cd9
	github.com/twmb/franz-go v1.22.4
	github.com/twmb/franz-go/pkg/kadm v1.20.1
	github.com/twmb/franz-go/pkg/kfake v0.0.0-20260918054303-01f206a7e32c
	github.com/twmb/franz-go/pkg/kmsg v1.15.2
)

require (
	connectrpc.com/connect/v2 v2.0.2 // indirect
	github.com/klauspost/compress v1.20.5 // indirect
	github.com/pierrec/lz4/v4 v4.1.34 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)
