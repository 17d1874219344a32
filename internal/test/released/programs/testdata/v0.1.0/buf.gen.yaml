version: v2
plugins:
  - local: protoc-gen-go
    out: .
    opt: module=example.com/programs/dd38a1a
  - local: protoc-gen-cajun
    out: .
    opt: module=example.com/programs/dd38a1a
inputs:
  - directory: proto
