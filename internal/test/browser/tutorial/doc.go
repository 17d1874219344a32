// Package tutorial does what docs/tutorial.md tells its reader to do. It contains only tests.
//
// The words behind the language of a fenced block say what the block is:
//
//	go wallet.go        the whole file
//	go +wallet.go       text for the end of the file
//	diff wallet.go      changes of the file; a line "@@" separates them
//	sh                  commands, all in one shell
//	sh install          the commands of the guide that get Cajun; the test uses this checkout instead
//	sh soon             commands that only read, and are repeated until they print the next block
//	text                all that the commands before it print, apart from white space
//	text fails          the same, and one of the commands fails
//	text varies 37      the same, with any word in the places of "37", but the same one in all of them
//	text browser        the text of the open page
//	text browser URL name=value
//	                    the same, after the reader has opened the page and sent its form
package tutorial
