package console

import (
	"fmt"

	"connectrpc.com/connect/v2"

	api "github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
)

// rights are the fields of Operator that a procedure needs.
type rights struct{ data, changes, bulk bool }

// rightsOf returns the rights for a procedure of the API. They follow from the most that it can show or destroy, whatever a request
// contains. The console refuses a procedure that is missing here.
func rightsOf(procedure string) (needed rights, isDeclared bool) {
	switch procedure {
	// These show the cluster, counts and lists. Without the right Data, guarded removes keys and errors from their replies.
	case api.AdminServiceGetClusterProcedure,
		api.AdminServiceGetStatisticsProcedure,
		api.AdminServiceGetStateSchemasProcedure,
		api.AdminServiceListActorsProcedure,
		api.AdminServiceListApprovalsProcedure,
		api.AdminServiceListDeadLettersProcedure,
		api.AdminServiceListFailingMessagesProcedure,
		api.AdminServiceListIndexesProcedure,
		api.AdminServiceListMethodsProcedure,
		api.AdminServiceListTimersProcedure,
		api.AdminServiceWatchEventsProcedure,
		api.BulkServiceListHeldProcedure,
		api.DropServicePlanDropProcedure,
		api.ProcessServiceListProcessesProcedure,
		api.QueueServiceListQueuesProcedure:
		return rights{}, true

	// These show the data of actors, or facts about one actor or home.
	case api.AdminServiceGetActorProcedure,
		api.AdminServiceReadTableProcedure,
		api.CollectionServiceReadHistoryProcedure,
		api.CollectionServiceReadRowsProcedure,
		api.HomeServiceExportHomeProcedure,
		api.HomeServiceGetHomeProcedure,
		api.LiveServiceAwaitCommitProcedure,
		api.ProcessServiceGetProcessProcedure,
		api.VersionServicePlanRewindProcedure:
		return rights{data: true}, true

	// These stop a node, or start work that the program has asked for. They destroy nothing.
	case api.AdminServiceDrainNodeProcedure,
		api.AdminServiceRefreshActorsProcedure,
		api.AdminServiceResendDeadLettersProcedure,
		api.AdminServiceResumeClusterProcedure:
		return rights{changes: true}, true

	// These call actors, destroy their data or stored work, or remove the check that protects their stored states.
	case api.AdminServiceCallActorProcedure,
		api.AdminServiceChangeProcessProcedure,
		api.AdminServiceChangeTimerProcedure,
		api.AdminServiceDecideApprovalProcedure,
		api.AdminServiceDeleteActorProcedure,
		api.AdminServiceDiscardDeadLettersProcedure,
		api.AdminServicePassivateActorProcedure,
		api.AdminServiceResetStateSchemasProcedure,
		api.HomeServiceDeleteHomeProcedure,
		api.LiveServiceWatchCallProcedure,
		api.VersionServiceMoveProcessesProcedure,
		api.VersionServiceRewindProcessProcedure,
		api.QueueServiceChangeQueueProcedure:
		return rights{data: true, changes: true}, true

	// These show whole kinds in a form that can be imported.
	case api.BulkServiceCheckImportProcedure,
		api.BulkServiceExportProcedure,
		api.BulkServiceListStoredProcedure,
		api.BulkServicePrepareImportProcedure:
		return rights{data: true, bulk: true}, true

	// These overwrite or destroy whole kinds, or rewrite histories.
	case api.BulkServiceCallEachProcedure,
		api.BulkServiceEraseHistoryProcedure,
		api.BulkServiceImportProcedure,
		api.DropServiceDropKindProcedure:
		return rights{data: true, changes: true, bulk: true}, true
	}
	return rights{}, false
}

// checkRights refuses an operator who lacks a right for a procedure.
func checkRights(o Operator, procedure string) error {
	needed, isDeclared := rightsOf(procedure)
	switch {
	case !isDeclared:
		return connect.Errorf(connect.CodeInternal, "nothing was done, because the console declares no permissions for %s", procedure)
	case needed.changes && !o.Changes:
		return denied(o, "may not change the cluster: this needs the permission Changes")
	case needed.data && !o.Data:
		return denied(o, "may not see the data of actors: this needs the permission Data")
	case needed.bulk && !o.Bulk:
		return denied(o, "lacks the permission Bulk, which is for exports, imports, releases, erasures and drops. "+grantAdvice, "Bulk")
	}
	return nil
}

// grantAdvice tells how a program gives a right to its operators.
const grantAdvice = `No console gives it by default. Pass this option to console.With, and start the node again:

    console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
        operator, err := console.Password(password)(r) // or your own Authorizer
        operator.%s = true
        return operator, err
    })

For everybody on a loopback address, return console.Operator{Name: "local", Data: true, Changes: true, Bulk: true, Hidden: true}.`

func denied(o Operator, format string, args ...any) error {
	return connect.NewError(connect.CodePermissionDenied, "nothing was done, because the operator "+o.Name+" "+fmt.Sprintf(format, args...))
}
