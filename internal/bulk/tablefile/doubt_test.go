//go:build slow

package tablefile

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// The open quote is behind the part of the file that the reader has at its begin.
func TestSkippedLineWithAnOpenQuoteKeepsTheNextOnes(t *testing.T) {
	row := "a," + strings.Repeat("n", 1000) + "\n"
	before := (sampleSize + chunkSize*3/2) / len(row)
	for _, after := range []int{100, MaxLine/len(row) + 100} {
		file := "key,name\n" + strings.Repeat(row, before) + "b,\"open\n" + strings.Repeat(row, after)
		records := 0
		r, err := Open(strings.NewReader(file), customers(t), Options{SkipLines: []int{before + 2}})
		for err == nil {
			if _, err = r.Next(); err == nil {
				records++
			}
		}
		if records != before+after {
			t.Errorf("%d of %d records are read: %v", records, before+after, err)
		}
	}
}

func TestNoteNamesAllSkippedLines(t *testing.T) {
	r, err := Open(strings.NewReader("key,name\na,\"x\nb,y\nc,5\"\nd,z\ne,z"), customers(t), Options{SkipLines: []int{2, 5, 6}})
	for err == nil {
		_, err = r.Next()
	}
	if got := fmt.Sprint(r.Notes()); got != "[Lines 2 to 4 are skipped, because they are one record. Line 5 is skipped. Line 6 is skipped.]" {
		t.Errorf("the notes are %s", got)
	}
}

func TestDoubtfulFormsAreRefused(t *testing.T) {
	target := customers(t)
	for _, c := range [][3]string{
		{"key\tname\na\t\"Joe\nb\t12\"\n", "", "line 2, column 2` … `--format"},
		{"key\tname\na\t\"Joe\nb\t12\"\n", "--ignore name", "line 2, column 2` … `--format"},
		{"key\tname\na\t\"Joe\nb\t12\"\n", "--format psql", `a {"name":"\"Joe"} b {"name":"12\""}`},
		{"key\tname\na\t\"Joe\nb\t12\"\n", "--format csv", `a {"name":"Joe\nb\t12"}`},
		{"key,name\na,null\n", "", "line 2, column 2` … `--null 'null'"},
		{"key,name\na,null\n", "--null null", "a {}"},
		{"key,name\na,\"null\"\n", "", `a {"name":"null"}`},
		{"\"key\",\"name\"\n\"a\",\"NULL\"\n", "", "line 2, column 2` … `--null"},
		{"\"key\",\"name\"\n\"a \",\"x\"\n", "", "line 2, column 1` … `spaces"},
		{"\"key\",\"name\"\r\n\"a\",\"x\r\ny\"\r\n", "", `a {"name":"x\ny"}`},
		{"key,name,note\na,Ann,x\nkey,note,name\nb,y,Bo\n", "", "line 3` … `header"},
		{"key,name\na,Ann\nName,Key\nBo,b\n", "", "line 3` … `header"},
		{"key,name\na,Ann\nkey,key\n", "", `a {"name":"Ann"} key {"name":"key"}`},
		{"key,photo\na,01ff\n", "", "line 2, column 2` … `hexadecimal"},
		{"key,photo\na,0x01\n", "", "line 2, column 2` … `hexadecimal"},
	} {
		documentedForm{fmt.Sprintf("%q %s", c[0], c[1]), c[0], c[1], c[2]}.check(t, target)
	}
}

// read compares the key of each row with its value.
func TestKeyOfARowThatContainsItsOwnType(t *testing.T) {
	target := customers(t)
	target.Actor, target.Rows = "a", &rowspec.Spec{Key: []protoreflect.FieldDescriptor{target.Message.Fields().ByName("name")}}
	documentedForm{"columns", "name,parent.name\nx,y\nz,\n", "", `a {"name":"x","parent":{"name":"y"}} a {"name":"z"}`}.check(t, target)
}

func TestNoKeyOfARowHasAByteOrderMark(t *testing.T) {
	target := customers(t)
	target.Actor, target.Rows = "a", &rowspec.Spec{Key: []protoreflect.FieldDescriptor{target.Message.Fields().ByName("name")}}
	documentedForm{"joined", "name\nx\n" + bom + "y\n", "", `a {"name":"x"} a {"name":"y"}`}.check(t, target)
	documentedForm{"inside", "cents,name\n1," + bom + "y\n", "", "line 2, column 2` … `byte order mark"}.check(t, target)
}
