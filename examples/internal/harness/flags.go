// Package flags parses the flags of an example.
package flags

import (
	"errors"
	"flag"
	"fmt"
	"io"
)

// Parse parses the arguments of a program without other arguments. For -help, it writes the help text and returns
// flag.ErrHelp.
func Parse(f *flag.FlagSet, args []string, help io.Writer) error {
	f.SetOutput(io.Discard) // the flag set would print each error and all flags before main prints the error
	err := f.Parse(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintf(help, "Usage of %s:\n", f.Name())
		f.SetOutput(help)
		f.PrintDefaults()
		return err
	case err != nil:
		return fmt.Errorf("%w; see -help", err)
	case f.NArg() > 0:
		return fmt.Errorf("unexpected argument %q; see -help", f.Arg(0))
	}
	return nil
}
