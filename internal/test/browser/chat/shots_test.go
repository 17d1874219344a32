//go:build slow && unix

package chat

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

var shots = flag.String("shots", "", "write pictures of the page into this `folder`")

// TestShots writes the picture of the README, and some more to look at after a change of the design.
func TestShots(t *testing.T) {
	if *shots == "" {
		t.Skip("use the flag -shots to write pictures")
	}
	b := chromium.Start(t)
	c := startCluster(t)
	ann := arrive(t, b, c, "ann")
	ann.photograph("sign-in")
	ann.signIn().photograph("empty")
	bob := arrive(t, b, c, "bob").signIn()
	cleo := arrive(t, b, c, "cleo").signIn()
	for _, channel := range [][2]string{
		{"design", "Sketches and reviews"}, {"general", "Everything that has no other place"}, {"lunch", "Where and when"},
		{"release", "What goes out on Thursday"},
	} {
		bob.create(channel[0], channel[1])
		ann.join(channel[0])
		cleo.join(channel[0])
	}
	ann.photograph("new-channel")
	for _, line := range []struct {
		person
		channel, text string
	}{
		{cleo, "design", "The new icons are in the shared folder."},
		{bob, "lunch", "Noodles at half past twelve?"}, {cleo, "lunch", "Yes!"}, {cleo, "lunch", "I will book a table."},
		{bob, "release", "The release candidate has been on staging since this morning. No errors so far."},
		{ann, "release", "Good. Did anybody try the import with a large file?"},
		{cleo, "release", "I did, with last year's orders. It works, but the progress bar stays at 99% for a while."},
		{cleo, "release", "I have a small fix for that. It only needs a review."},
		{ann, "release", "Send it to me, I have time now."},
		{bob, "release", "Then I will write the notes, and we ship on Thursday as planned."},
	} {
		line.open(line.channel)
		line.submit(line.text)
		line.reads(line.text)
	}
	ann.reads("Then I will write the notes, and we ship on Thursday as planned.")
	for _, s := range []struct {
		name, scheme, click string
		width, height       int
	}{
		{"wide", "light", "", 1000, 590}, {"dark", "dark", "", 1280, 720}, {"narrow", "light", "", 390, 760},
		{"narrow-menu", "dark", "#menu", 390, 760}, {"directory", "light", "#browse", 1000, 620},
	} {
		ann.Screen(s.width, s.height, s.scheme)
		cleo.until(`$("#text").dispatchEvent(new Event("input"))`)
		ann.sees("#typing", "cleo is typing…")
		if s.click != "" {
			ann.click(s.click)
		}
		ann.photograph(s.name)
	}
}

func (p tab) photograph(name string) {
	p.T.Helper()
	check(p.T, os.WriteFile(filepath.Join(*shots, "chat-"+name+".png"), p.Photo(), 0o644))
}
