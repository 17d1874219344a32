package usermodule

import "strings"

// File is a file of a user's project.
type File struct{ Name, Text string }

// Files returns the files of an archive in the format txtar: each begins with a line "-- name --". Text before
// the first one is a comment.
func Files(archive string) (files []File) {
	for line := range strings.Lines(archive) {
		name, isHead := strings.CutPrefix(line, "-- ")
		switch {
		case isHead:
			files = append(files, File{Name: strings.TrimSuffix(name, " --\n")})
		case len(files) > 0:
			files[len(files)-1].Text += line
		}
	}
	return files
}
