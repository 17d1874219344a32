package bufsettings

import (
	"maps"
	"os/exec"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// migrate converts a buf.gen.yaml from version v1 to v2, as buf config migrate does. It keeps the
// comments, except for those inside of the section managed. ok is false for a setting that it does not know.
func migrate(text string) (migrated string, ok bool) {
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(text), &root); err != nil || len(root.Content) == 0 {
		return "", false
	}
	for entry := range slices.Chunk(root.Content[0].Content, 2) {
		switch value := entry[1]; entry[0].Value {
		case "version":
			ok = value.Value == "v1"
			value.Value = "v2"
		case "plugins":
			ok = migratePlugins(value)
		case "managed":
			ok = migrateManaged(value)
		default:
			ok = false
		}
		if !ok {
			return "", false
		}
	}
	_, version := child(root.Content[0], "version")
	return encode(&root), version != nil
}

func migratePlugins(list *yaml.Node) bool {
	for _, plugin := range list.Content {
		ok := migratePlugin(plugin)
		if !ok {
			return false
		}
	}
	return list.Kind == yaml.SequenceNode
}

// migratePlugin replaces the keys plugin, name and path by local, remote or protoc_builtin.
func migratePlugin(plugin *yaml.Node) bool {
	if plugin.Kind != yaml.MappingNode {
		return false
	}
	var key, name, program *yaml.Node
	var kept []*yaml.Node
	for entry := range slices.Chunk(plugin.Content, 2) {
		switch entry[0].Value {
		case "path":
			program = entry[1]
			continue
		case "plugin", "name":
			key, name = entry[0], entry[1]
		case "out", "opt", "strategy", "revision", "protoc_path":
		default:
			return false
		}
		kept = append(kept, entry...)
	}
	if name == nil {
		return false
	}
	plugin.Content = kept

	_, protoc := child(plugin, "protoc_path")
	builtin := []string{"cpp", "csharp", "java", "js", "objc", "php", "python", "pyi", "ruby", "rbs", "kotlin", "rust"}
	switch {
	case strings.Contains(name.Value, "/"):
		key.Value = "remote"
	case program != nil:
		key.Value = "local"
		*name = *program
	case protoc != nil || (slices.Contains(builtin, name.Value) && !installed("protoc-gen-"+name.Value)):
		key.Value = "protoc_builtin"
	default:
		key.Value = "local"
		name.Value = "protoc-gen-" + name.Value
	}
	return true
}

// installed reports whether a program is in the PATH. Version v1 prefers it to the generator in protoc.
func installed(program string) bool {
	_, err := exec.LookPath(program)
	return err == nil
}

// migrateManaged replaces the settings of each option by the lists disable and override.
func migrateManaged(section *yaml.Node) bool {
	var old struct {
		Enabled  bool
		Override map[string]map[string]string // by option and file
		Options  map[string]yaml.Node         `yaml:",inline"`
	}
	if err := section.Decode(&old); err != nil {
		return false
	}

	converted := managed{Enabled: old.Enabled}
	for _, option := range slices.Sorted(maps.Keys(old.Options)) {
		ok := converted.addV1(option, old.Options[option])
		if !ok {
			return false
		}
	}
	for _, option := range slices.Sorted(maps.Keys(old.Override)) {
		for _, file := range slices.Sorted(maps.Keys(old.Override[option])) {
			rule := managedRule{FileOption: strings.ToLower(option), Path: file, Value: old.Override[option][file]}
			if isSwitch(rule.FileOption) {
				on, err := strconv.ParseBool(old.Override[option][file])
				if err != nil {
					return false
				}
				rule.Value = on
			}
			converted.Override = append(converted.Override, rule)
		}
	}
	err := section.Encode(converted)
	return err == nil
}

// isSwitch reports whether the values of a file option are true and false.
func isSwitch(option string) bool {
	return slices.Contains([]string{"cc_enable_arenas", "java_multiple_files", "java_string_check_utf8"}, option)
}

// addV1 adds the rules for one option of version v1.
func (m *managed) addV1(option string, node yaml.Node) bool {
	var setting struct {
		Default  any
		Except   []string          // modules
		Override map[string]string // by module
	}
	var into any = &setting
	if node.Kind == yaml.ScalarNode {
		into = &setting.Default
	}
	if err := node.Decode(into); err != nil {
		return false
	}

	// An exception turns off the option itself, and not only its prefix.
	disabled := option
	if option == goPackagePrefix || option == "java_package_prefix" {
		disabled = strings.TrimSuffix(option, "_prefix")
	}
	for _, name := range setting.Except {
		m.Disable = append(m.Disable, managedRule{FileOption: disabled, Module: name})
	}
	if setting.Default != nil {
		m.Override = append(m.Override, managedRule{FileOption: option, Value: setting.Default})
	}
	for _, name := range slices.Sorted(maps.Keys(setting.Override)) {
		m.Override = append(m.Override, managedRule{FileOption: option, Module: name, Value: setting.Override[name]})
	}
	return true
}
