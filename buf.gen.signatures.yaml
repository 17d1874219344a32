# The actor for runtime/internal/released/query_test.go. That file is a test of v0.2.0 and may not change, so it needs the import
# paths and the signatures of that release.
version: v2
plugins:
  - local: ["go", "tool", "protoc-gen-go"]
    out: .
    opt:
      - module=github.com/cajun-go/cajun
      - Mprobe/v1/auction.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
      - Mprobe/v1/probe.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt:
      - module=github.com/cajun-go/cajun
      - Mprobe/v1/auction.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
      - Mprobe/v1/probe.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
      - signatures=v0.2
inputs:
  - directory: internal/test/proto
    types: [probe.v1.Auction]
