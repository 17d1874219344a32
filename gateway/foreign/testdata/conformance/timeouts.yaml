# This case replaces the suite's case "unary" of Timeouts for the protocol Connect, which fails by chance with every server
# that answers at the deadline. The suite's client has the same deadline. If it passes between the headers and the body of the
# error, the client reports the missing body as invalid JSON.
#
# Here only the request has a timeout, and the client waits. So the error can only come from the gateway.
name: Timeouts Of The Server
mode: TEST_MODE_SERVER
relevantProtocols: [PROTOCOL_CONNECT]
relevantCodecs: [CODEC_JSON]
relevantCompressions: [COMPRESSION_IDENTITY]
testCases:
  - request:
      testName: unary
      streamType: STREAM_TYPE_UNARY
      requestMessages:
        - "@type": type.googleapis.com/connectrpc.conformance.v1.UnaryRequest
      rawRequest:
        verb: POST
        uri: /connectrpc.conformance.v1.ConformanceService/Unary
        headers:
          - {name: Content-Type, value: [application/json]}
          - {name: Connect-Timeout-Ms, value: ["200"]}
        unary:
          text: '{"responseDefinition": {"responseDelayMs": 15000}}'
    expectedResponse:
      httpStatusCode: 504
      error: {code: CODE_DEADLINE_EXCEEDED}
