package schema

// Settings are the plugin's own options.
type Settings struct {
	// PackageSuffix is appended to the name of the messages' package. If it is empty, the actors are in that package.
	PackageSuffix string
}
