//go:build slow

package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/examples/agent/demo"
)

// TestChatModel runs the example with a server in place of a model. The server has the script.
func TestChatModel(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		var request struct{ Messages []demo.Message }
		if json.Unmarshal(body, &request) != nil || r.URL.Path != "/v1/chat/completions" || r.Header.Get("Authorization") != "Bearer key" ||
			!bytes.Contains(body, []byte(`"name":"Hotel_Book"`)) || !bytes.Contains(body, []byte("Book books a room")) {
			http.Error(w, "wrong request", http.StatusBadRequest)
			return
		}
		const own = `"extra_content":{"signature":9007199254740993}`
		if bytes.Count(body, []byte(own)) != 2*bytes.Count(body, []byte(`"role":"assistant"`)) {
			http.Error(w, "a message of the model has lost a field", http.StatusBadRequest)
			return
		}
		next, _ := demo.Scripted(r.Context(), request.Messages, nil)
		text, _ := json.Marshal(next)
		fmt.Fprintf(w, `{"choices":[{"message":%s}]}`, strings.NewReplacer(`"role"`, own+`,"role"`, `"function":`, own+`,"function":`).Replace(string(text)))
	}))
	defer server.Close()
	for answers, want := range map[string]string{"y y y": "8 3 4 1 3 31000 0", "y n y": "7 2 3 1 2 32500 0"} {
		person := bufio.NewScanner(strings.NewReader(strings.ReplaceAll(answers, " ", "\n")))
		r, err := (&demo.Agent{Model: demo.ChatModel(server.URL+"/v1/", "key", "name"), Person: person, Out: io.Discard}).Audit(t.Context(), startNode)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.Calls, r.Timeouts, r.Replays, r.Bookings, r.Payments, r.Left, r.Violations); got != want {
			t.Errorf("with the answers %s: %+v", answers, r)
		}
	}
	if _, err := (&demo.Agent{Model: demo.ChatModel(server.URL, "wrong", ""), Out: io.Discard}).Audit(t.Context(), startNode); !strings.Contains(fmt.Sprint(err), "MODEL_KEY") {
		t.Errorf("with a wrong key: %v", err)
	}
}
