//go:build !v060

package main

import "github.com/cajun-go/cajun/internal/extend"

var engineOf = extend.Engine
