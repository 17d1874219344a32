// Package enumform has a proto file with the ways in which a custom option can hide a field. Each reader of options is tested with it.
package enumform

// Source has the message State. The names of its hidden fields begin with "hidden".
const Source = `syntax = "proto2";
package acme.v1;
import "google/protobuf/descriptor.proto";

enum Class {
  option allow_alias = true;
  PUBLIC = 0;
  PERSONAL = 1 [debug_redact = true];
  INTERNAL = 2;
  SECRET = 2 [debug_redact = true];
}
message Policy {
  optional Class class = 1;
  repeated Policy parts = 2;
  map<string, Class> by_country = 3;
  optional string note = 4;
  optional Policy inner = 5;
  extensions 100 to 200;
}
message Scope { extend google.protobuf.FieldOptions { optional Class scoped = 50004; } }
extend Policy { optional Class extra = 100; }
extend google.protobuf.FieldOptions {
  optional Class class = 50001;
  repeated Class classes = 50002 [packed = true];
  optional Policy policy = 50003;
}

message State {
  optional string plain = 1;
  optional string public = 2 [(class) = PUBLIC];
  optional string other = 3 [(policy) = {note: "PERSONAL" parts {class: PUBLIC}}, (classes) = PUBLIC, deprecated = true];
  optional string hidden_itself = 4 [debug_redact = true, (class) = PUBLIC];
  optional string hidden_direct = 5 [(class) = PERSONAL];
  optional string hidden_anyway = 6 [debug_redact = false, (.acme.v1.class) = PERSONAL];
  optional string hidden_alias = 7 [(v1.class) = INTERNAL];
  optional string hidden_repeated = 8 [(classes) = PUBLIC, (classes) = PERSONAL];
  optional string hidden_path = 9 [(policy).inner.class = PERSONAL];
  optional string hidden_nested = 10 [(policy) = {parts: [{}, {class: PERSONAL}]}];
  optional string hidden_in_map = 11 [(policy) = {by_country {key: "de" value: PERSONAL}}];
  optional string hidden_extended = 12 [(policy).(extra) = PERSONAL];
  optional string hidden_extended_within = 13 [(policy) = {[acme.v1.extra]: PERSONAL}];
  map<string, string> hidden_scoped = 14 [(Scope.scoped) = PERSONAL];
}
`
