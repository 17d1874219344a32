package rpc

import (
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// Collections returns the collections that the kind declares, and its history.
func (k *Kind) Collections() (all []*rowspec.Spec, err error) {
	service, ok := k.Service()
	if !ok {
		return nil, nil
	}
	if name := protoreflect.FullName(OptionsOf(service).GetRows()); name != "" {
		rows, err := protoregistry.GlobalTypes.FindMessageByName(name)
		if err != nil {
			return nil, fmt.Errorf("the program does not have the message %s: generate its code again", name)
		}
		all, err = rowspec.All(rows.Descriptor())
		if err != nil {
			return nil, err
		}
	}
	if history := rowspec.History(OptionsOf(service)); history != nil {
		all = append(all, history)
	}
	return all, nil
}
