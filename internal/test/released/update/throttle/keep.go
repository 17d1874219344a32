//go:build !released

package main

import "github.com/cajun-go/cajun"

func keep(err error) error { return cajun.Keep(err) }
