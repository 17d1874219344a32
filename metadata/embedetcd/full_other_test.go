//go:build slow && !linux

package embedetcd_test

const fullDir = "EMBEDETCD_TEST_FULL_DIR"

func fill(string) {}
