//go:build slow

package operate_test

import (
	"context"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/protofile"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
)

// This file lets "cajun import" come to its question. Package internal/test/features/bulk runs it against real nodes.

func (*counting) PrepareImport(context.Context, *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error) {
	set := new(descriptorpb.FileDescriptorSet)
	for _, f := range protofile.WithImports(new(tenantsv1.InvoiceState).ProtoReflect().Descriptor().ParentFile()) {
		set.File = append(set.File, protodesc.ToFileDescriptorProto(f))
	}
	files, err := proto.Marshal(set)
	return &adminv1.PrepareImportResponse{StepRows: 100, StepBytes: 1 << 16,
		Kinds: []*adminv1.ImportKind{{Identity: "bank.v1.Account", Files: files, Service: "tenants.v1.Invoice"}}}, err
}

func (*counting) CheckImport(context.Context, *adminv1.CheckImportRequest) (*adminv1.CheckImportResponse, error) {
	return &adminv1.CheckImportResponse{Actors: []*adminv1.CheckedActor{{Rows: []*adminv1.CheckedRow{{Outcome: statev1.ImportResult_OUTCOME_DONE}}}}}, nil
}
