# The actor for the tests of queries, with the present signatures and with those of v0.2.0. runtime/internal/released/query_test.go is
# a test of that release and may not change, so it also needs the import paths of that time.
version: v2
plugins:
  - local: ["go", "tool", "protoc-gen-go"]
    out: .
    opt: module=github.com/cajun-go/cajun
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt: module=github.com/cajun-go/cajun
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt:
      - module=github.com/cajun-go/cajun
      - signatures=v0.2
      - Mprobe/v1/auction.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
      - Mprobe/v1/probe.proto=github.com/cajun-go/cajun/runtime/internal/gen/probe/v1;probev1
inputs:
  - directory: internal/test/support/proto
    paths: [internal/test/support/proto/probe/v1/auction.proto]
