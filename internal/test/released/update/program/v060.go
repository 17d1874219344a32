//go:build v060

package main

import "github.com/cajun-go/cajun"

var engineOf = (*cajun.Node).Runtime
