version: v2
plugins:
  - local: protoc-gen-go
    out: .
    opt: module=example.com/programs/a5b0225
  - local: protoc-gen-cajun
    out: .
    opt: module=example.com/programs/a5b0225
inputs:
  - directory: proto
