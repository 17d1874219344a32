//go:build slow

package operate

import (
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"
)

// TestActorName checks the names of actors whose keys people cannot see whole, or that shells would change.
func TestActorName(t *testing.T) {
	for key, want := range map[string]string{
		"":                    "Account/(hidden)",
		"(hidden)":            "Account:%28hidden%29",
		"alice@example.com":   "Account/alice@example.com",
		"a/b:c":               "Account/a/b:c",
		"50%25":               "Account/50%25",
		"-x":                  "Account/-x",
		"日本語キー":               "Account/日本語キー",
		"\u00e9clair 😀":       "Account:\u00e9clair%20😀",
		"e\u0301clair":        "Account:e%CC%81clair", // looks like the key above
		"q\u0301":             "Account/q\u0301",      // no other key looks like this one
		"\u212b":              "Account:%E2%84%AB",    // like \u00c5
		"\u1100\u1161":        "Account:\u1100%E1%85%A1",
		"alice\n":             "Account:alice%0A",
		"50% off":             "Account:50%25%20off",
		"\ufeffalice":         "Account:%EF%BB%BFalice",
		"alice\u200b":         "Account:alice%E2%80%8B",
		"\u202eecila":         "Account:%E2%80%AEecila",
		"a\u00a0b":            "Account:a%C2%A0b",
		"❤\ufe0f":             "Account:❤%EF%B8%8F",
		"\u0301a":             "Account:%CC%81a",
		"a\n\u0301":           "Account:a%0A%CC%81",
		"it's $HOME":          "Account:it%27s%20%24HOME",
		"a\u3164":             "Account:a%E3%85%A4",
		`"quoted" \ ‘text’ *`: "Account:%22quoted%22%20%5C%20%E2%80%98text%E2%80%99%20%2A",
	} {
		if got := actorName("Account", key); got != want {
			t.Errorf("%q: %s, want %s", key, got, want)
		}
	}
	for _, wrong := range []string{"Account", "Account/", "Account:", "/a", ":a", "Account:a%zz", "Account:%ff", "Account/\xff"} {
		if kind, key, err := splitActor(wrong); err == nil {
			t.Errorf("%q is the actor %q of %q", wrong, key, kind)
		}
	}
}

// TestNamesAreWords passes names of random keys through a shell, as people do who copy them from a table. Each must arrive
// as one argument that names the same key.
func TestNamesAreWords(t *testing.T) {
	characters := []rune("ab09-_.,:=@%+/ \t\n\r\x00\x1b\x7f'\"`\\$&|;<>(){}[]*?!#~^\u0085\u00a0\u00ad\u00e9\u212b\u0301\u200b\u200d\u202e\u2028\u3000\ufe0f\ufeff" +
		"éß日本語かなקשا😀👩🇩🇪\U000e0061\U0010ffff")
	random := rand.New(rand.NewPCG(1, 2))
	var keys, names []string
	for range 3000 {
		key := make([]rune, 1+random.IntN(12))
		for i := range key {
			key[i] = characters[random.IntN(len(characters))]
		}
		keys, names = append(keys, string(key)), append(names, actorName("bank.v1.Account", string(key)))
	}
	words := names
	if shell, err := exec.LookPath("sh"); err == nil {
		script := "printf '%s\\n' " + strings.Join(names, " ")
		out, err := exec.CommandContext(t.Context(), shell, "-c", script).Output()
		if err != nil {
			t.Fatal(err)
		}
		words = strings.Split(strings.TrimSuffix(string(out), "\n"), "\n")
	}
	if len(words) != len(keys) {
		t.Fatalf("%d names are %d words", len(keys), len(words))
	}
	for i, word := range words {
		if kind, key, err := splitActor(word); err != nil || kind != "bank.v1.Account" || key != keys[i] {
			t.Errorf("%q became %q, and names the key %q of %q (%v)", keys[i], word, key, kind, err)
		}
	}
}
