module github.com/cajun-go/cajun/link/brokerlink/rabbitlink

go 1.27.0

replace github.com/cajun-go/cajun => ../../../

require (
	github.com/cajun-go/cajun v0.0.0-20270109131613-91858aaa41d7
	github.com/rabbitmq/amqp091-go v1.17.0
)

require (
	connectrpc.com/connect/v2 v2.2.0 // indirect
	github.com/coder/websocket v1.8.17 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)
