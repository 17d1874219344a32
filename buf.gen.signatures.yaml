# The actor for the tests of queries. runtime/query/query_test.go is a file of release v0.2, so it needs the signatures of that
# release. The other tests use the present signatures, in package probev1states.
version: v2
plugins:
  - local: ["go", "tool", "protoc-gen-go"]
    out: .
    opt: module=github.com/cajun-go/cajun
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt: module=github.com/cajun-go/cajun,signatures=v0.2
  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt: module=github.com/cajun-go/cajun,package_suffix=states
inputs:
  - directory: runtime/internal/proto
    paths: [runtime/internal/proto/probe/v1/auction.proto]
