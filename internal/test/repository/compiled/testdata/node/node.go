// Package node only names the types that most packages of a program name.
package node

import "github.com/cajun-go/cajun"

func F(*cajun.Node, *cajun.Self, cajun.Pid, cajun.Option) {}
