version: v2
plugins:
  - local: ["go", "tool", "protoc-gen-go"]
    out: .
    opt: module=github.com/cajun-go/cajun
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt: module=github.com/cajun-go/cajun
inputs:
  - directory: proto
  - directory: examples/proto
  - directory: bench/proto
  - directory: runtime/internal/proto
    exclude_paths: [runtime/internal/proto/probe/v1/auction.proto] # see buf.gen.signatures.yaml
  - directory: crashtest/proto
  - directory: gateway/internal/proto

  - directory: internal/lab/proto
  - directory: internal/histories/proto
