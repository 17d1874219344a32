//go:build slow

package command

import (
	"strings"
	"testing"
)

// filteredProto has each kind of declaration that a filter of buf can remove, and defaults that compilers spell differently.
const filteredProto = `syntax = "proto2";
package shop.v1;
option go_package = "example.com/app/gen/shop/v1";
import "shop/v1/price.proto";
message Item {
  message Size { optional int32 cm = 1; }
  oneof label { string name = 2; Color color = 3; }
  oneof cost { Margin margin = 1; }
  optional Price price = 4;
  map<string, Item.Size> sizes = 5;
  reserved 9;
  extensions 100 to 199;
}
message Margin { optional int64 cents = 1; }
message Query { optional string text = 1; }
enum Color { RED = 0; GREEN = 1; }
extend Item { optional Margin discount = 100; }
service Shop {
  rpc Get(Item) returns (Item);
  rpc Find(Query) returns (Query);
}
message Defaults {
  optional float a = 1 [default = 0.1];
  optional float b = 2 [default = 16777217];
  optional float c = 3 [default = -inf];
  optional float d = 4 [default = 1e-40];
  optional double e = 5 [default = 1e21];
  optional double f = 6 [default = nan];
  optional double g = 7 [default = 100000000];
  optional double h = 8 [default = -0.0];
  optional int32 i = 9 [default = -0x10];
  optional uint64 j = 10 [default = 0777];
  optional bytes k = 11 [default = "\x00\t\xff'\"?\\ü\a\x7f"];
  optional string l = 12 [default = "\t'\"ü"];
  optional float m = 13 [default = 1e39];
}
`

const priceProto = `syntax = "proto3";
package shop.v1;
option go_package = "example.com/app/gen/shop/v1";
message Price { optional int64 cents = 1; }
message Tax { int64 percent = 1; }
`

// TestDoctorAfterBufGenerate checks that code from the real buf is not stale, until a declaration changes that passes the filters.
func TestDoctorAfterBufGenerate(t *testing.T) {
	m := newTeam(t, installCommands(t), "")
	m.WithBuf()
	otherTypes := strings.NewReplacer(" int64", " sint64", "int32 cm", "sint32 cm")
	for _, tt := range []struct{ input, plugin, stale string }{
		{"", "", "Price.cents"},
		{"", "exclude_types: [shop.v1.Margin]", "Price.cents"},
		{"exclude_types: [shop.v1.Color, shop.v1.Shop.Get, shop.v1.Tax]", "", "Price.cents"},
		{"exclude_types: [shop.v1.Price]", "exclude_types: [shop.v1.Defaults.**]", "Tax.percent"},
		{"types: [bank.v1, shop.v1.Item]", "", "Margin.cents"},
		{"types: [bank.**, shop.v1.Item.Size, shop.v1.Tax]", "", "Tax.percent"},
		{"types: [bank.v1, shop.v1.Shop.Get]", "exclude_types: [shop.v1.Margin]", "Item.Size.cm"},
		{"", "types: [bank.v1, shop.v1.discount]", "Margin.cents"},
		{"exclude_types: [bank.v1]", "", "Price.cents"},
	} {
		m.Write("proto/shop/v1/shop.proto", filteredProto)
		m.Write("proto/shop/v1/price.proto", priceProto)
		m.Write("buf.gen.yaml", "version: v2\nclean: true\ninputs: [{directory: proto, "+tt.input+"}]\nplugins:\n"+
			"  - {local: protoc-gen-go, out: gen, opt: module=example.com/app/gen, "+tt.plugin+"}\n"+
			"  - {local: protoc-gen-cajun, out: gen, opt: module=example.com/app/gen}\n")
		m.want("buf generate && cajun doctor # "+tt.input+" "+tt.plugin, true, "")

		m.Write("proto/shop/v1/price.proto", otherTypes.Replace(priceProto))
		m.Write("proto/shop/v1/shop.proto", otherTypes.Replace(filteredProto))
		m.want("cajun doctor # "+tt.input+" "+tt.plugin, false, "has an older ", tt.stale)
	}

	m.Write("buf.gen.yaml", "version: v2\ninputs: [{directory: proto, types: [bank.v1.Account]}]\n"+
		"plugins: [{local: protoc-gen-cajun, out: ., opt: module=example.com/app}]\n")
	m.want("buf generate", false, "If buf.gen.yaml has the setting types")

	m.Write("proto/shop/v1/price.proto", "syntax = \"proto2\";\nmessage A { extensions 1 to 9 [verification = UNVERIFIED], 20; }\n")
	if out := m.want("cajun doctor", false, "proto/shop/v1/price.proto"); strings.Contains(out, "panic") {
		t.Errorf("for a syntax error, the doctor prints\n%s", out)
	}
}
