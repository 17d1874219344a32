package command

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

func newGenerate() *cobra.Command {
	var flags generate.Flags
	cmd := &cobra.Command{
		Use:   "generate",
		Short: "Generate Go code from proto files without installing buf",
		Long: `Generate code like "buf generate", using buf.gen.yaml and buf.yaml in the current directory.
The command compiles the proto files itself and runs the same plugins.

It supports local plugins, directory inputs, and protobuf editions up to 2023. Managed mode,
remote plugins and dependencies on other repositories require buf. In that case the command
writes nothing and names the unsupported feature.`,
		Example: "  cajun generate\n  cajun generate --path proto/counter",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return generate.OnlyBuf(fmt.Sprintf("the argument %q", args[0]))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			err := generate.Run(cmd.Context(), ".", flags, cmd.ErrOrStderr())
			if err == nil {
				return nil
			}
			// The errors of plugins do not name the setting that causes them.
			findings, _ := doctor.Settings(cmd.Context(), ".")
			for _, finding := range findings {
				err = fmt.Errorf("%w\n%s", err, finding)
			}
			return err
		},
	}
	cmd.Flags().StringSliceVar(&flags.Paths, "path", nil, "limit generation to this proto file or directory (repeatable)")
	cmd.Flags().StringSliceVar(&flags.ExcludePaths, "exclude-path", nil,
		"exclude this proto file or directory (repeatable)")
	cmd.Flags().StringVarP(&flags.Output, "output", "o", ".", "base directory for the out paths in buf.gen.yaml")
	cmd.SetFlagErrorFunc(func(_ *cobra.Command, err error) error {
		unknown := new(pflag.NotExistError)
		switch {
		case !errors.As(err, &unknown):
			return err
		case unknown.GetSpecifiedShortnames() != "":
			return generate.OnlyBuf("the flag -" + unknown.GetSpecifiedName())
		}
		return generate.OnlyBuf("the flag --" + unknown.GetSpecifiedName())
	})
	return cmd
}
