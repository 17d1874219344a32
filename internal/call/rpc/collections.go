package rpc

import (
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/rowspec"
)

// Collections returns the collections that the kind declares.
func (k *Kind) Collections() ([]*rowspec.Spec, error) {
	service, ok := k.Service()
	if !ok || OptionsOf(service).GetRows() == "" {
		return nil, nil
	}
	name := protoreflect.FullName(OptionsOf(service).GetRows())
	rows, err := protoregistry.GlobalTypes.FindMessageByName(name)
	if err != nil {
		return nil, fmt.Errorf("the program does not have the message %s: generate its code again", name)
	}
	return rowspec.All(rows.Descriptor())
}
