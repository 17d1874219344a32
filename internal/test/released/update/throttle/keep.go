//go:build !v060

package main

import "github.com/cajun-go/cajun"

func keep(err error) error { return cajun.Keep(err) }
