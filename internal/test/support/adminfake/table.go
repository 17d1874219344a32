package adminfake

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// ReadTable implements the API. It knows only the condition "cents > 100".
func (s *Service) ReadTable(_ context.Context, r *adminv1.ReadTableRequest) (*adminv1.ReadTableResponse, error) {
	reply := &adminv1.ReadTableResponse{Columns: []*adminv1.TableColumn{{Name: "key", IsKey: true}, {Name: "cents", IsNumber: true}, {Name: "owner"}}}
	if r.GetWhere() != "" && strings.ReplaceAll(r.GetWhere(), " ", "") != "cents>100" {
		return nil, connect.NewError(connect.CodeInvalidArgument, "there is no such column")
	}
	for i, owner := range []string{"Ann", "<b>Bob</b>\x1b[2J", "Meier"} {
		if key := fmt.Sprintf("acc-%03d", i); r.GetWhere() == "" || i > 0 {
			reply.Rows = append(reply.Rows, &adminv1.TableRow{Key: key, Cells: []string{key, fmt.Sprint(120 * i), owner}})
		}
	}
	reply.Total = uint64(len(reply.Rows))
	if r.GetDescending() {
		slices.Reverse(reply.Rows)
	}
	reply.Rows = reply.Rows[:min(len(reply.Rows), int(r.GetLimit()))]
	if r.GetCsv() {
		reply.Csv = "key,cents,owner\n"
		for _, row := range reply.Rows {
			reply.Csv += strings.Join(row.GetCells(), ",") + "\n"
		}
		reply.Rows = nil
	}
	return reply, nil
}

// ListMethods implements the API. Calls need a real node.
func (s *Service) ListMethods(context.Context, *adminv1.ListMethodsRequest) (*adminv1.ListMethodsResponse, error) {
	return new(adminv1.ListMethodsResponse), nil
}
