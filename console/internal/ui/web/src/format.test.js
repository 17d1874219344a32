import assert from "node:assert/strict"
import { test } from "node:test"
import { keyText } from "./format.js"

test("keyText names the characters that people cannot see", () => {
  for (const [key, text] of Object.entries({
    "alice@example.com": "alice@example.com",
    "Ada Lovelace": "Ada Lovelace",
    日本語: "日本語",
    "e\u0301clair 😀": "e\u0301clair 😀",
    "alice\n": "alice⟨U+000A⟩",
    " a  b ": "⟨U+0020⟩a⟨U+0020⟩ b⟨U+0020⟩",
    "a\u200b\u202e\ufeff\u00a0\u3164\u{e0061}": "a⟨U+200B⟩⟨U+202E⟩⟨U+FEFF⟩⟨U+00A0⟩⟨U+3164⟩⟨U+E0061⟩",
  })) {
    assert.equal(keyText(key), text)
  }
  assert.equal(keyText(undefined), "")
})
