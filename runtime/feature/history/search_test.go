package history

import "testing"

func TestConcerns(t *testing.T) {
	for wanted, changes := range map[string]map[string]bool{
		"address.city": {"address": true, "address.city": true, "address.city_code": false, "addresses": false},
		"lines[17]": {"lines": true, "lines[17]": true, "lines[1]": false, "lines[170]": false, "lines[up to 400]": true, "lines[all]": true,
			"lines[from 1 up to 9]": true, "lines[(hidden)]": true, "others[all]": false},
		`usage["cpu"]`:  {`usage["cpu", 7]`: true, `usage["cpu2", 7]`: false, `usage[after "a"]`: true},
		`usage[cpu,7]`:  {`usage["cpu", 7]`: true, `usage["cpu"]`: true, `usage["cpu", 8]`: false, `usage["cpu", (hidden)]`: true, `usage["c…`: true},
		`by["a, b]"].x`: {`by["a, b]"]`: true, `by["a, b]"].y`: false, `by["a", "b]"]`: false},
	} {
		for changed, want := range changes {
			if Concerns(changed, wanted) != want {
				t.Errorf("a change of %s concerns %s: %v", changed, wanted, !want)
			}
		}
	}
}
