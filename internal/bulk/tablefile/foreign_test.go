//go:build slow

package tablefile

import (
	"fmt"
	"strings"
	"testing"
)

func checkForms(t *testing.T, forms [][3]string) {
	t.Helper()
	target := customers(t)
	for _, c := range forms {
		documentedForm{fmt.Sprintf("%.80q %s", c[0], c[1]), c[0], c[1], c[2]}.check(t, target)
	}
}

func TestEncodings(t *testing.T) {
	const western = "--encoding windows-1252"
	const little, big = "k\x00e\x00y\x00\n\x00\xe9\x00\n\x00", "\x00k\x00e\x00y\x00\n\x00\xe9\x00\n"
	checkForms(t, [][3]string{
		{"key,name\n\xe9,\x84Gru\xdf\x93\nb,Fu\xdf\x85\n", western, `é {"name":"„Gruß“"} b {"name":"Fuß…"}`},
		{"key\n\xc8\xe2\xe0\xed\n", "--encoding windows-1251", "Иван {}"},
		{"key\n\x89\xa4\n", "--encoding shift_jis", "王 {}"},
		{"key\n\uFFFD\n", "--encoding UTF-8", "\uFFFD {}"},
		{bom + bom + "key\né\n", "", "é {}"},
		{bom + "key\né\n", western, "é {}"},
		{"\xff\xfe" + little, western, "é {}"},
		{"\xfe\xff" + big, "", "é {}"},
		{big, "--encoding utf-16be", "é {}"},
		{"key\n\xb1\xb1\xbe\xa9\n", "--encoding GB2312", "北京 {}"},
		{"key\n\x93\x8c\x8b\x9e\n", "--encoding Windows-31J", "東京 {}"},
		{"key\n\xbc\xad\xbf\xef\n", "--encoding KS_C_5601-1987", "서울 {}"},
		{"key\n\x80\n", "--encoding latin1", "€ {}"},
		{"key\nü\n", "--encoding cp1252", "Ã¼ {}"},
		{"key\n\uFFFD\n", "--encoding utf8", "\uFFFD {}"},
		{bom + "key\n\uFFFD\n", western, "\uFFFD {}"},

		{little, "--exact", "line 1` … `--encoding"},
		{"\n\x00" + little, "--exact", "line 1` … `--encoding"},
		{little, western, "line 1` … `--encoding"},
		{little, "--encoding utf-16be", "line 1` … `--encoding"},
		{big, "", "line 1` … `--encoding"},
		{"\xff\xfe\x00\x00k\x00\x00\x00", "", "line 1` … `--encoding"},
		{"{\x00}\x00", "", "line 1` … `--encoding"},
		{bom + "key\n\xe9\n", western, "line 2` … `not UTF-8"},
		{"key\n\x81\n", western, "line 2` … `--encoding"},
		{"key,name\nJ\xf6rg,Müller\n", "", "line 2` … `--encoding"},
		{"{\"key\":\"J\xf6rg\"}\n", "", "line 1` … `--encoding"},
		{"key,name\n" + strings.Repeat("a,x\n", 100) + "\x00b\x00,\x00B\x00o\x00\n", "", "line 102` … `--encoding"},
		{"name,key\n\x00,a\n", "--exact", `a {"name":"\u0000"}`},
		{"key\na\n", "--encoding ansi", "--encoding` … `unknown"},
		{"key\na\n", "--encoding utf-32", "--encoding` … `unknown"},
		{"key\na\n", "--encoding iso-2022-kr", "--encoding` … `unknown"},
		{"key\na\n\x89\n", "--encoding sjis", "line 3` … `not sjis"},
		{"key\n" + strings.Repeat("\x89\xa4\n", chunkSize) + "\x89", "--encoding sjis", fmt.Sprint("line ", chunkSize+2, "` … `not sjis")},
		{"\xff\xfe" + little + "\x00\xd8\n\x00", "", "line 3` … `not UTF-16"},
		{"\xff\xfe" + little + "a", "", "line 3` … `not UTF-16"},
	})
}

func TestRefusalsGuessNoEncoding(t *testing.T) {
	for _, file := range []string{"key\nSüd\nCaf\xe9\n", "k\x00e\x00y\x00\n\x00", "key\na\x00\n"} {
		_, err := read(t, file, customers(t), "", nil)
		if err == nil || strings.Contains(err.Error(), "1252") || strings.Contains(err.Error(), "16") {
			t.Errorf("%q: %v", file, err)
		}
	}
}

func TestNoKeyHasAByteOrderMark(t *testing.T) {
	const both, refused = "a {} b {}", "` … `byte order mark"
	checkForms(t, [][3]string{
		{"key,name\na,\n" + bom + "b,\n", "", both},
		{"key,name\na,\n" + bom + bom + "\"b\",\n" + bom, "--exact", both},
		{"name,key\n,a\n" + bom + ",b\n", "", both},
		{"key\tname\na\t\\N\n" + bom + "b\t\\N\n", "--format psql", both},
		{"\n" + bom + "\"key\"\na\n" + bom + "\nb\n", "", both},
		{"\xff\xfek\x00e\x00y\x00\n\x00a\x00\n\x00\xff\xfeb\x00\n\x00", "", both},
		{"\n" + bom + `{"key":"a"}` + "\n" + bom + bom + `{"key":"b"}`, "", both},
		{"key,name\na,\n" + bom + "key,name\nb,\n", "--skip-line 3", both},
		{"key,name\na,x" + bom + "\n", "", `a {"name":"x` + bom + `"}`},

		{"key,name\na,\n" + bom + "\"key\",\"name\"\n", "--exact", "line 3` … `repeats the header"},
		{"key\na\n" + bom + "key\n", "", "line 3` … `repeats the header"},
		{"key\na" + bom + "b\n", "", "line 2" + refused},
		{"key\n\"" + bom + "a\"\n", "--exact", "line 2" + refused},
		{"name,key\nx," + bom + "a\n", "", "line 2" + refused},
		{"key,name\na," + bom + "b\n", "--key key,name", "line 2" + refused},
		{`{"key":"\ufeffa"}`, "", "line 1" + refused},
		{"key\n\xe9\n" + bom + "b\n", "--encoding windows-1252", "line 3" + refused},
	})
}

func TestMissingAndUndeclaredValues(t *testing.T) {
	checkForms(t, [][3]string{
		{"key,rate,name\na,\"NaN\",NaN\n", "--null NaN", "a {}"},
		{"key,rate\na,NaN\n", "--exact", `a {"rate":"NaN"}`},
		{"key,name\na,NaN\n", "", "line 2, column 2` … `--null"},
		{`{"key":"a","rate":"NaN"}`, "", "line 1` … `--null"},
		{`{"key":"a","rate":NaN}`, "", "line 1` … `JSON has no NaN or Infinity"},
		{`{"key":"a","rate": Infinity}`, "", "line 1` … `JSON has no NaN or Infinity"},
		{`{"key":"a","rate":-Infinity}`, "", "line 1` … `JSON has no NaN or Infinity"},
		{`{"key":"a","rate":"-Infinity"}`, "", `a {"rate":"-Infinity"}`},
		{"key,address\na,\"{\"\"floor\"\":NaN}\"\n", "", "line 2` … `JSON has no NaN or Infinity"},
		{`{"key":"NaN","rate":`, "", "line 1` … `cut off"},
		{`{"key":"a","name":"-","cents":"n/a"}`, "--null - --null n/a", "a {}"},
		{"key,plan\na,1\n", "", `a {"plan":"PLAN_FREE"}`},
		{"key,plan\na,7\n", "--exact", `a {"plan":7}`},
		{`{"key":"a","parent":{"plan":-1}}`, "", "line 1` … `does not declare"},
	})
}

func TestUnixTimes(t *testing.T) {
	checkForms(t, [][3]string{
		{"key,since\na,1775210400.25\nb,0\n", "--unix s --null 0", `a {"since":"2026-04-03T10:00:00.250Z"} b {}`},
		{"key,since\na,0\n", "--unix s --exact", `a {"since":"1970-01-01T00:00:00Z"}`},
		{"key,since\na,0.0\n", "--unix s", "line 2` … `--null 0.0, which applies to all columns"},
		{`{"key":"a","since":0}`, "--unix ms", "line 1` … `--exact"},
		{`{"key":"a","since":0}`, "--unix ms --null 0", "a {}"},
		{"key,since\na,-100000000500\n", "--unix ms", `a {"since":"1966-10-31T14:13:19.500Z"}`},
		{`{"key":"a","since":1775210400000001}`, "--unix us", `a {"since":"2026-04-03T10:00:00.000001Z"}`},
		{"key,since\na,1775210400000000001\n", "--unix ns", `a {"since":"2026-04-03T10:00:00.000000001Z"}`},
		{"key,since\na,5\n", "--unix ns --exact", `a {"since":"1970-01-01T00:00:00.000000005Z"}`},
		{"key,since\na,1775210400000\n", "--unix s", "line 2` … `check the unit"},
		{"key,since\na,20260403\n", "--unix s", "line 2` … `check the unit"},
		{"key,since\na,5\n", "--unix h", "--unix` … `unknown"},
	})
}

func TestMongoWrappers(t *testing.T) {
	const uuid = `{"$binary":{"base64":"AAECAwQFBgcICQoLDA0ODw==","subType":"04"}}`
	checkForms(t, [][3]string{
		{`{"key":"a","since":{"$date":{"$numberLong":"-86400001"}}}`, "--unix s", `a {"since":"1969-12-30T23:59:59.999Z"}`},
		{`{"key":"a","since":{ "$date" : 1000 }}`, "", `a {"since":"1970-01-01T00:00:01Z"}`},
		{`{"key":{"$numberInt":"7"},"rate":{"$numberDouble":"1.234"}}`, "--decimal comma", `7 {"rate":1.234}`},
		{`{"key":"a","name":{"$numberDecimal":"1.50"},"tags":[{"$oid":"65f0"}]}`, "", `a {"name":"1.50","tags":["65f0"]}`},
		{`{"key":"a","others":[{"floor":{"$numberInt":"2"}}]}`, "", `a {"others":[{"floor":2}]}`},
		{`{"key":` + uuid + `,"photo":` + uuid + `}`, "", `00010203-0405-0607-0809-0a0b0c0d0e0f {"photo":"AAECAwQFBgcICQoLDA0ODw=="}`},
		{`{"_id":{"$oid":"65f0"}}`, "--key _id.$oid", "65f0 {}"},
		{`{"key":"a","rate":{"$numberDouble":"NaN"}}`, "", "line 1` … `--null"},
		{`{"key":"a","name":{"$oid":"65f0","more":1}}`, "", "line 1` … `neither a text"},
		{`{"key":"a","cents":{"$date":{"$numberLong":"5"}}}`, "", "line 1` … `no number"},
	})
}

func TestRefusalsNameTheirLimits(t *testing.T) {
	checkForms(t, [][3]string{
		{strings.Repeat("remark\n", MaxTitleLines) + "key,name\na,\n", "", "a {}"},
		{strings.Repeat("remark\n", MaxTitleLines+1) + "key,name\na,\n", "", "line 1` … `100 lines"},
		{"key" + strings.Repeat(",", MaxColumns) + "\n", "", "line 1` … `16384 columns"},
		{"key,name\na" + strings.Repeat(",", MaxColumns) + "\n", "", "line 2` … `16384 columns"},
		{"key,grace\na,999999999999s\n", "", "line 2` … `10000 years"},
	})
}

// The CSV for spreadsheets does not guard these numbers.
func TestDigitsThatASpreadsheetHasLost(t *testing.T) {
	checkForms(t, [][3]string{
		{"key,cents\na,9.0072E+15\n", "", "line 2, column 2` … `loses digits"},
		{"key,name\na,1.23457E+11\n", "", "line 2, column 2` … `loses digits"},
	})
}
