version: v2
plugins:
  - local: protoc-gen-go
    out: .
    opt: module=example.com/programs/58024d6
  - local: protoc-gen-cajun
    out: .
    opt: module=example.com/programs/58024d6
inputs:
  - directory: proto
