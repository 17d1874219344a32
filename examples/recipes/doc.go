// Package recipes has the code of the recipes in docs/recipes.md and of the digital twin in docs/realtime.md, one file for each. Copy what you need.
//
// The pages show parts of these files, and a test in internal/test/repository/docs compares them. So change both.
package recipes
