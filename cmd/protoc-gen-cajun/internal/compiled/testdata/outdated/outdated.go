// Package outdated has the parts of earlier generated code that no longer compile, in their order.
package outdated

import "github.com/cajun-go/cajun"

const _ = cajun.GeneratedV1

const _ = cajun.GeneratedV2

func ListAccounts(options ...cajun.ListOption) {}
