module github.com/cajun-go/cajun/link/brokerlink/rabbitlink

go 1.26.0

replace github.com/cajun-go/cajun => ../../../

require github.com/cajun-go/cajun v0.0.0-20270105165144-23ee64e69cd9

require github.com/rabbitmq/amqp091-go v1.17.0

require (
	connectrpc.com/connect/v2 v2.0.2 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)
