package schema

import "fmt"

// Settings are the plugin's own options.
type Settings struct {
	// PackageSuffix is appended to the name of the messages' package. If it is empty, the actors are in that package.
	PackageSuffix string
	// Signatures selects the declarations of the generated code.
	Signatures Signatures
}

// Signatures names the release whose declarations the generated code has. The zero value means this version.
type Signatures string

// V02 are the signatures of release v0.2. Functions of indexes return a cajun.Query. There is no function that finds actors by
// their keys, because a program of that release may declare its name.
const V02 Signatures = "v0.2"

// ParseSignatures returns the signatures for a value of the option signatures, or an error that names the valid value.
func ParseSignatures(value string) (Signatures, error) {
	if Signatures(value) != V02 {
		return "", fmt.Errorf("unknown value %q of the option signatures: write signatures=%s, or leave out the option, because only "+
			"the signatures of that release differ from the present ones", value, V02)
	}
	return V02, nil
}
