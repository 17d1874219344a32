package process

import (
	"reflect"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

func TestLookalikes(t *testing.T) {
	asked := reflect.TypeFor[*APIError]()
	text := hashOf("api 7")
	for _, c := range []struct {
		stored, text, value string
		want                bool
	}{
		{"*example.com/pay.APIError", text, `{"Code":7}`, true},
		{"*example.com/process.APIError", "other", `{"Code":7}`, true},
		{"*example.com/process/v2.APIError\nTimeout()int", "other", `{"Code":7}`, true},
		{"*example.com/pay.APIError", "other", `{"Code":7}`, false},
		{"*example.com/process.APIError", text, `{"Status":7}`, false},
		{"*example.com/process.APIError", text, "", false},
		{"example.com/process.APIError", text, `{"Code":7}`, false},
		{"*example.com/process.CardError", text, `{"Code":7}`, false},
		{typeName(asked), text, `{"Code":7}`, false},
	} {
		if isLookalike(&statev1.Cause{Type: c.stored, Text: c.text, Value: []byte(c.value)}, asked) != c.want {
			t.Errorf("wrong answer for %+v", c)
		}
	}
	if got := withoutPackages("*gopkg.in/pay.v2.Failed[map[string]*example.com/card.Code,int]"); got != "*Failed[map[string]*Code,int]" {
		t.Error(got)
	}
}
