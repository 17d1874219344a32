//go:build slow

package doctor

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/bufbuild/protocompile"
	"github.com/bufbuild/protocompile/linker"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// shopProto has comments where the tests insert options.
const shopProto = `syntax = "proto3"; package shop.v1;
import "cajun/v1/options.proto"; import "google/protobuf/empty.proto";
import "google/protobuf/duration.proto"; import "google/protobuf/timestamp.proto";
service Invoice {
  option (cajun.v1.actor) = {state: "shop.v1.State" rows: "shop.v1.Rows" /*kind*/};
  rpc Book(Booking) returns (Amount) { option (cajun.v1.method) = {/*book*/}; /*native*/ }
  rpc Remind(Note) returns (google.protobuf.Empty) { option (cajun.v1.method) = {/*remind*/}; }
  rpc Collect(CollectRequest) returns (google.protobuf.Empty) { option (cajun.v1.method) = {process: true /*collect*/}; }
}
enum Status { STATUS_UNSPECIFIED = 0; STATUS_LOST = 3; }
message State {
  int64 number = 1;
  int32 credit = 2;
  Status status = 3;
  string holder = 4 [debug_redact = true];
  google.protobuf.Duration due = 5;
  bool paid = 6;
  map<string, Amount> parts = 7;
  Note note = 8;
}
message Rows { repeated Line lines = 1 [(cajun.v1.rows) = {key: "id" /*rows*/}]; }
message Line { int64 id = 1; google.protobuf.Timestamp at = 2; google.protobuf.Timestamp until = 3; Amount price = 4; }
message CollectRequest { string reason = 1; int64 cents = 2; }
message Booking { string account = 1; Card card = 2; }
message Card { string pan = 1 [debug_redact = true]; }
message Amount { int64 cents = 1; }
message Note { string text = 1; }
message Other { string text = 1; }`

// shopWith returns the kind in shopProto after some edits, which have the form "old|new|old|new".
func shopWith(t *testing.T, edits string) projectKind {
	t.Helper()
	source := shopProto
	for pairs := strings.Split(edits, "|"); len(pairs) > 1; pairs = pairs[2:] {
		if !strings.Contains(source, pairs[0]) {
			t.Fatalf("the file has no %q", pairs[0])
		}
		source = strings.ReplaceAll(source, pairs[0], pairs[1])
	}

	find := func(path string) (protocompile.SearchResult, error) {
		if path == "shop.proto" {
			return protocompile.SearchResult{Source: strings.NewReader(source)}, nil
		}
		imported, err := protoregistry.GlobalFiles.FindFileByPath(path)
		return protocompile.SearchResult{Desc: imported}, err
	}
	compiler := protocompile.Compiler{Resolver: protocompile.ResolverFunc(find)}
	files, err := compiler.Compile(t.Context(), "shop.proto")
	if err != nil {
		t.Fatal(err)
	}

	file := files[0].(linker.Result)
	set := &schemas.Set{Tree: new(schemas.Tree), Files: []*schemas.File{{Name: file.Path(), Source: "shop.proto", Linked: file}}}
	k := projectKind{service: file.Services().Get(0), set: set}
	k.Kind, err = declared.Of(k.service, linker.ResolverFromFile(file))
	if err != nil {
		t.Fatal(err)
	}

	options := declared.OptionsOf(k.service)
	k.shards, k.home = max(options.GetShards(), defaultShards), options.GetHome()
	return k
}

func earlierShop(t *testing.T, edits string) *EarlierKind {
	k := shopWith(t, edits)
	before := &EarlierKind{Names: k.Names, Lineage: make(declared.Lineage), Shards: k.shards, Home: k.home, service: k.service}
	before.Lineage.Add(k.Kind)
	return before
}

// planOf returns the steps from an earlier kind to an edited one.
func planOf(t *testing.T, e Earlier, before *EarlierKind, edits string) []Step {
	t.Helper()
	var c Comparison
	if err := c.compareKind(t.Context(), e, shopWith(t, edits), []*EarlierKind{before}); err != nil {
		t.Fatal(err)
	}
	return c.Plan
}

// wantPlan checks that a plan has exactly some severities, each as its first letter, and that its text matches a pattern.
func wantPlan(t *testing.T, plan []Step, severities, pattern string) {
	t.Helper()
	var got, text string
	for _, s := range plan {
		got += string(s.Severity[:1])
		text += fmt.Sprintf("%s; %s\n", s.Change, s.Effect)
		if s.Severity != Harmless && s.Finding.Do == "" {
			t.Errorf("%q does not say what to do", s.Change)
		}
	}
	if got != severities || !regexp.MustCompile("(?s)"+pattern).MatchString(text) || strings.Contains(text, unclassified) {
		t.Errorf("the plan has the severities %q, want %q and %s:\n%s", got, severities, pattern, text)
	}
}

// TestPlanAcceptsDefaultsOfState compares with a cluster that has recorded a kind with a state, but without a level and without undo.
func TestPlanAcceptsDefaultsOfState(t *testing.T) {
	for edits, severities := range map[string]string{
		"":                                      "hh",
		"cajun.v1.actor|cajun.v1.durable_actor": "hh",
		"/*kind*/|delivery: DELIVERY_AT_MOST_ONCE":  "hh",
		"/*book*/|delivery: DELIVERY_AT_MOST_ONCE":  "hhh",
		"/*kind*/|delivery: DELIVERY_AT_LEAST_ONCE": "wh",
	} {
		before := earlierShop(t, "")
		recorded := before.Lineage[declared.Service][0].GetService().GetOptions()
		delete(recorded, "delivery")
		delete(recorded, "undo")
		wantPlan(t, planOf(t, Earlier{}, before, edits), severities, "undo from none to UNDO_RENEW")
	}
}

// editCase is an edit from one version of shopProto to another. forth and back are the severities of the two plans.
type editCase struct{ from, to, forth, back, pattern string }

func (c editCase) check(t *testing.T) {
	t.Helper()
	wantPlan(t, planOf(t, Earlier{}, earlierShop(t, c.from), c.to), c.forth, c.pattern)
	wantPlan(t, planOf(t, Earlier{}, earlierShop(t, c.to), c.from), c.back, "")
}

// optionCases returns edits for each option, by its full name in options.proto.
func optionCases() map[string][]editCase {
	const (
		minute = `{seconds: 60}`
		hour   = `{seconds: 3600}`
		noRows = `rows: "shop.v1.Rows"|`
	)
	at := func(place, from, to, forth, back, pattern string) editCase {
		mark := "/*" + place + "*/|"
		return editCase{mark + from, mark + to, forth, back, pattern}
	}
	queue := func(from, to, forth, back, pattern string) editCase {
		return at("collect", "queue: {"+from+"}", "queue: {"+to+"}", forth, back, pattern)
	}
	const toDurable, stateless = "cajun.v1.actor|cajun.v1.durable_actor", `state: "shop.v1.State" rows: "shop.v1.Rows"||`

	return map[string][]editCase{
		"actor":         {{stateless + toDurable, stateless + "/*kind*/|", "w", "h", `delivery from DELIVERY_EXACTLY_ONCE to none.*durable_actor`}},
		"durable_actor": {{"", toDurable, "h", "h", "durable_actor"}},
		"key":           {{"", "account = 1|account = 1 [(cajun.v1.key) = true]", "w", "w", "key of Book"}},
		"index":         {{"", "number = 1|number = 1 [(cajun.v1.index) = true]", "h", "h", "index over number"}},
		"unique":        {{"", "number = 1|number = 1 [(cajun.v1.unique) = true]", "w", "w", "adds the rule unique over number"}},

		"Actor.state": {
			{noRows + `|state: "shop.v1.State"|`, noRows, "hh", "ww", "delivery from none to DELIVERY_EXACTLY_ONCE.*adds a state"},
			{"", "State|Bill", "h", "h", "shop.v1.Bill in place of shop.v1.State"},
		},
		"Actor.rows": {{noRows, "", "h", "w", "adds the collection lines"}, {"", "Rows|Lists", "h", "h", "Lists in place of"}},
		"Actor.delivery": {
			at("kind", "delivery: DELIVERY_AT_MOST_ONCE", "", "h", "w", "delivery"),
			at("kind", "delivery: DELIVERY_AT_MOST_ONCE", "delivery: DELIVERY_AT_LEAST_ONCE", "w", "w", "twice"),
		},
		"Actor.idle_timeout":     {at("kind", "", "idle_timeout: "+hour, "h", "h", "idle_timeout from none to 1h")},
		"Actor.mailbox_capacity": {at("kind", "", "mailbox_capacity: 5", "h", "h", "mailbox_capacity")},
		"Actor.shards":           {at("kind", "", "shards: 2048", "p", "p", "shards")},
		"Actor.aliases":          {at("kind", "", `aliases: "shop.v0.Invoice"`, "h", "w", "aliases")},
		"Actor.internal":         {at("kind", "internal: true", "", "w", "h", "clients of a gateway")},
		"Actor.indexes":          {at("kind", "", `indexes: "status, number"`, "h", "h", "index over status, number")},
		"Actor.ttl":              {at("kind", "", "ttl: "+hour, "w", "w", "delete"), at("kind", "ttl: "+minute, "ttl: "+hour, "h", "w", "longer")},
		"Actor.sql_copy":         {at("kind", "", "sql_copy: true", "h", "w", "SQL table")},
		"Actor.history":          {at("kind", "", "history: true", "h", "w", "history")},
		"Actor.history_ttl":      {at("kind", "history: true", "history: true history_ttl: "+hour, "w", "w", "ttl of the history")},
		"Actor.home":             {at("kind", "", `home: "tenant"`, "p", "p", "home")},
		"Actor.unique": {
			at("kind", `home: "t" unique: "home, number"`, `home: "t" unique: "number"`, "ww", "ww", "adds the rule unique over number.*removes the rule"),
			at("kind", `indexes: "status, number"`, `unique: "status, number"`, "wh", "hw", "adds the rule unique"),
		},
		"Actor.undo": {at("kind", "undo: UNDO_RENEW", "undo: UNDO_KEEP", "w", "h", "undo")},

		"Rows.key":      {{"", `key: "id"|key: "id, at"`, "p", "p", "not be found"}},
		"Rows.ttl":      {at("rows", "", `time: "at" ttl: `+hour, "w", "w", "ttl of the collection lines")},
		"Rows.sql_copy": {at("rows", "", "sql_copy: true", "h", "w", "SQL table of the collection lines")},
		"Rows.time": {
			at("rows", `time: "at" ttl: `+hour, `time: "until" ttl: `+hour, "w", "w", "another field"),
			at("rows", `time: "at" ttl: `+hour, `time: "made" ttl: `+hour+"| at = 2| made = 2", "h", "h", "renames Line.at"),
		},

		"Method.delivery": {
			at("book", "", "delivery: DELIVERY_AT_MOST_ONCE", "w", "h", "delivery of Book.*not retried"),
			at("book", "", "delivery: DELIVERY_EXACTLY_ONCE", "h", "h", "same level"),
		},
		"Method.timeout":   {at("book", "", "timeout: "+minute, "h", "h", "timeout of Book")},
		"Method.one_way":   {at("remind", "", "one_way: true", "h", "w", "Remind one-way"), at("collect", "", "one_way: true", "h", "h", "one_way")},
		"Method.immutable": {at("book", "", "immutable: true", "w", "h", "immutable of Book")},
		"Method.store_within": {
			at("book", "", "store_within: "+minute, "w", "h", "a crash"),
			at("book", "store_within: {seconds: 2}", "store_within: {seconds: 10}", "w", "h", "a crash"),
		},
		"Method.internal": {
			at("book", "internal: true", "", "w", "h", "can call Book"),
			at("book", "internal: true", `aliases: "Book"|rpc Book|rpc Pay`, "hw", "hwh", "can call Pay"),
			at("book", "internal: true|/*kind*/|internal: true", "|/*kind*/|internal: true", "h", "h", "whole kind"),
		},
		"Method.process": {at("remind", "one_way: true", "one_way: true process: true", "h", "w", "Remind a process")},
		"Method.version": {
			at("collect", "", "version: 1", "h", "w", "version of Collect from 0 to 1"),
			at("collect", "version: 3", "version: 2", "w", "h", "from 3 to 2; workflows with a version above 2 wait"),
		},
		"Method.oldest_version": {
			at("collect", "version: 1", "version: 1 oldest_version: 1", "w", "h", "workflows with version 0 wait"),
			at("collect", "version: 2 oldest_version: 1", "version: 3 oldest_version: 3", "hw", "hw", "below 3 wait.*starts more"),
		},
		"Method.once":    {at("collect", "", "once: ONCE_EVER", "w", "w", "starts are dropped")},
		"Method.queue":   {at("collect", "", "queue: {}", "w", "w", "queue of Collect")},
		"Method.aliases": {at("book", "", `aliases: "Pay"`, "h", "w", "aliases of Book")},

		"Queue.strict_order": {queue("", "strict_order: true", "w", "w", "blocks")},
		"Queue.at_once":      {queue("", "at_once: 2", "w", "h", "same time"), queue("at_once: 2", "at_once: 3", "h", "h", "at_once 3")},
		"Queue.max_length":   {queue("", "max_length: 9", "w", "w", "refuses"), queue("max_length: 5", "max_length: 9", "h", "h", "max_length 9")},
		"Queue.rate":         {queue("", "rate: {count: 1 per: "+minute+"}", "w", "w", "rate")},
		"Rate.count":         {queue("rate: {count: 1 per: "+minute+"}", "rate: {count: 2 per: "+minute+"}", "h", "h", "rate 2")},
		"Rate.per":           {queue("rate: {count: 1 per: "+minute+"}", "rate: {count: 1 per: "+hour+"}", "h", "h", "per 1h")},

		"Retry.initial_backoff": {at("book", "", "retry: {initial_backoff: {seconds: 1}}", "h", "h", "initial_backoff")},
		"Retry.max_backoff":     {at("book", "", "retry: {max_backoff: "+minute+"}", "h", "h", "max_backoff")},
		"Retry.max_attempts":    {at("book", "", "retry: {max_attempts: 3}", "h", "h", "max_attempts")},
	}
}

// allOptions returns the names of the extensions in options.proto, and of the fields of all messages that they use.
func allOptions() (names []string) {
	file := cajunv1.File_cajun_v1_options_proto
	var visit func(f protoreflect.FieldDescriptor)
	visit = func(f protoreflect.FieldDescriptor) {
		name := strings.TrimPrefix(string(f.FullName()), "cajun.v1.")
		if slices.Contains(names, name) {
			return
		}
		names = append(names, name)
		if m := f.Message(); m != nil && m.ParentFile().Path() == file.Path() {
			for i := range m.Fields().Len() {
				visit(m.Fields().Get(i))
			}
		}
	}
	for i := range file.Extensions().Len() {
		visit(file.Extensions().Get(i))
	}

	// These have no meaning apart from their fields.
	return slices.DeleteFunc(names, func(name string) bool { return name == "method" || name == "rows" || name == "Method.retry" })
}

// TestEachOptionIsInPlan changes each option of options.proto in both directions.
func TestEachOptionIsInPlan(t *testing.T) {
	cases := optionCases()
	for _, name := range allOptions() {
		t.Run(name, func(t *testing.T) {
			if len(cases[name]) == 0 {
				t.Fatal("decide in edits_options.go what an edit of this option does to data, and add a case to optionCases")
			}
			for _, c := range cases[name] {
				if c.forth == "" || c.back == "" {
					t.Errorf("the edit to %q must be in both plans", c.to)
				}
				c.check(t)
			}
		})
		delete(cases, name)
	}
	for name := range cases {
		t.Errorf("options.proto has no option %s", name)
	}
}

func TestUnknownOptionIsWarning(t *testing.T) {
	before := earlierShop(t, "")
	before.Lineage.Services()[0].Options["of_a_later_release"] = "true"
	plan := planOf(t, Earlier{}, before, "")
	if len(plan) != 1 || plan[0].Severity != Warning || plan[0].Effect != unclassified {
		t.Errorf("the plan is %+v", plan)
	}
}

func TestEditsOfMessages(t *testing.T) {
	const (
		singulars   = "Status status|optional Status status|Note note|optional Note note|Amount price|optional Amount price|Card card|optional Card card"
		proto2      = `"proto3"|"proto2"| int| optional int| string | optional string | bool| optional bool| google.| optional google.|` + singulars
		unredacted  = "holder = 4 [debug_redact = true]|holder = 4"
		readOnly    = "/*native*/|option idempotency_level = NO_SIDE_EFFECTS;"
		ownRequest  = "Collect(CollectRequest)|Collect(Charge)|message Other|message Charge { string reason = 1; "
		uniqueField = `/*kind*/|unique: "number"`
	)
	for name, c := range map[string]editCase{
		"nothing":                 {"", "", "", "", ""},
		"new field":               {"", "Note note = 8;|Note note = 8; int64 fee = 9;", "h", "w", "adds State.fee"},
		"field moves":             {"", "int32 credit = 2;|Amount balance = 9;", "hw", "hw", "removes State.credit.*no longer reads"},
		"rename":                  {"", "credit|balance", "h", "h", "renames State.credit to balance"},
		"rename with a successor": {"", "int64 cents = 2;|int64 attempt = 2; int64 sum = 3;", "wh", "hw", "cents are read as attempt"},
		"rename with a type":      {"", "int32 credit|int64 attempts", "w", "p", "another type"},
		"other unit":              {"", "cents = 2|euros = 2", "w", "w", "stored cents would be read as euros"},
		"wider type":              {"", "int32 credit|int64 credit", "h", "p", "int64 in place of int32"},
		"list":                    {"", "string reason|repeated string reason", "h", "p", "repeated string"},
		"bool becomes enum":       {"", "bool paid|Status paid", "w", "p", "its number"},
		"optional":                {"", "int32 credit|optional int32 credit", "w", "w", "read as not set"},
		"other standard type":     {"", "Duration due|Timestamp due", "w", "w", "State.due the type google.protobuf.Timestamp"},
		"other own type":          {"", "Note note|Other note", "w", "w", "State.note the type shop.v1.Other"},
		"renamed message":         {"", "Amount|Money", "h", "h", "Money in place of shop.v1.Amount"},
		"request of its own":      {"", ownRequest + "int64 cents = 2; } message Other", "h", "h", "Charge in place of"},
		"other request":           {"", ownRequest + "int64 attempt = 2; } message Other", "hw", "hw", "request of Collect.*read as attempt"},
		"shared message":          {"", "int64 cents = 1;|", "w", "h", "reply of Book and the stored rows of lines and the stored state: removes Amount.cents"},
		"shared refusal":          {"", "int64 cents = 1;|string cents = 1;", "p", "p", "read as unset"},
		"other number":            {"", "credit = 2|credit = 9", "p", "p", "old number"},
		"refusal and loss":        {"", "int32 credit|string credit|bool paid = 6;|", "pw", "ph", "removes State.paid"},
		"renamed map":             {"", "parts|pieces", "h", "h", "renames State.parts"},
		"renamed collection":      {"", "lines|items", "h", "h", "renames Rows.lines"},
		"new enum value":          {"", "STATUS_LOST = 3;|STATUS_LOST = 3; STATUS_PAID = 4;", "h", "w", "adds Status.STATUS_PAID"},
		"other enum value":        {"", "LOST|REFUNDED", "w", "w", "STATUS_LOST is read as STATUS_REFUNDED"},
		"renamed enum":            {"", "Status|PayPhase|STATUS|PAY_PHASE", "hhh", "hhh", "uses the enum"},
		"debug_redact":            {"", unredacted, "w", "h", "removes debug_redact from State.holder"},
		"debug_redact in a call":  {"", "pan = 1 [debug_redact = true]|digits = 1", "hw", "hh", "request of Book: removes debug_redact from Card.digits"},
		"only reads":              {"", readOnly, "w", "w", "idempotency_level of Book"},
		"idempotent":              {"", "/*native*/|option idempotency_level = IDEMPOTENT;", "h", "h", "IDEMPOTENT"},
		"deprecated":              {"", "/*native*/|option deprecated = true;|credit = 2|credit = 2 [deprecated = true]", "hh", "hh", "deprecated"},
		"json_name":               {"", `credit = 2|credit = 2 [json_name = "c"]`, "h", "h", "json_name"},
		"required":                {proto2, proto2 + "|optional bool|required bool", "w", "w", "makes State.paid required"},
		"default":                 {proto2, proto2 + "|credit = 2|credit = 2 [default = 5]", "p", "p", "another value"},
		"unique with a new type":  {uniqueField, uniqueField + "|int64 number|optional int64 number", "ww", "ww", "unique over number again"},
	} {
		t.Run(name, c.check)
	}
}

func TestEditsOfMessagesThatAreNotStored(t *testing.T) {
	const (
		numbers  = "string account = 1; Card card = 2;|int64 number = 1; int64 cents = 2;"
		swapped  = "string account = 1; Card card = 2;|int64 number = 2; int64 cents = 1;"
		replaced = "string account = 1; Card card = 2;|int64 number = 1; int64 amount = 9;"
		query    = "/*native*/|option idempotency_level = NO_SIDE_EFFECTS;|returns (Amount)|returns (Other)|"
	)
	for name, c := range map[string]editCase{
		"swapped":   {numbers, swapped, "ww", "ww", `request of Book.*"int64 cents = 1" was "int64 cents = 2" before; .*rolling upgrade`},
		"replaced":  {numbers, replaced, "hw", "hw", "removes Booking.cents; .*rolling upgrade"},
		"new field": {"", "Card card = 2;|Card card = 2; bool urgent = 3;", "h", "w", "adds Booking.urgent"},
		"renamed":   {"", "account|owner", "h", "h", "renames Booking.account to owner"},
		"nested":    {"", "string pan|int64 pan", "w", "w", "request of Book: shop.v1.Card"},
		"reply":     {query + "Other { string|Other { string", query + "Other { string|Other { int64", "w", "w", "reply of Book"},
	} {
		t.Run(name, func(t *testing.T) {
			c.check(t)
			for _, s := range planOf(t, Earlier{}, earlierShop(t, c.from), c.to) {
				if text := s.Change + s.Effect + s.Back + s.Finding.Do; strings.Contains(text, "stored") {
					t.Errorf("the step is about stored data: %s", text)
				}
			}
		})
	}

	const shared = "Book(Booking)|Book(Note)"
	t.Run("also stored", editCase{shared, shared + "|Note { string|Note { int64", "p", "p", "state and the request of Book"}.check)
}

// A start accepts a declaration that the cluster has had, so that a rollback works.
func TestReturnToNarrowerTypeIsWarning(t *testing.T) {
	before := earlierShop(t, "")
	before.Lineage.Add(shopWith(t, "int32 credit|int64 credit").Kind)
	wantPlan(t, planOf(t, Earlier{}, before, ""), "w", "does not fit")
}

func TestClusterWithoutRecordedOptions(t *testing.T) {
	before := earlierShop(t, "/*book*/|internal: true")
	before.Lineage.Services()[0].HasOptions = false
	for _, m := range before.Lineage[declared.State][0].Messages {
		for _, f := range m.Fields {
			f.Options = nil
		}
	}
	wantPlan(t, planOf(t, Earlier{}, before, ""), "w", "without most of its options")
}

func TestSharedMessageCountsActorsOnce(t *testing.T) {
	count := func(_ context.Context, _ string, parts []declared.Part) (all []*adminv1.StoredWork, _ error) {
		for _, p := range parts {
			if p.IsReplies() {
				all = append(all, &adminv1.StoredWork{Part: string(p), Replies: 3})
			} else {
				all = append(all, &adminv1.StoredWork{Part: string(p), Actors: 5})
			}
		}
		return all, nil
	}
	plan := planOf(t, Earlier{Count: count}, earlierShop(t, ""), "int64 cents = 1;|")
	if len(plan) != 1 || plan[0].Stored.GetActors() != 5 || plan[0].Stored.GetReplies() != 3 {
		t.Errorf("the plan is %+v", plan)
	}
}
