package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/released/data"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
)

// This file writes the laundries. Their last node is a child process that is killed, because a node that stops leaves no packs.

// crashVariable is the environment variable that makes this program that child. It has a crashTask as JSON.
const crashVariable = "CAJUN_WRITE_CRASH"

// crashTask has the servers of the child, and the beginning of the paths of their files.
type crashTask struct {
	Stores stores
	Path   string
}

// writeLaundry begins again with new servers if the machine was so slow that the node has unpacked its jobs before the kill.
func writeLaundry(ctx context.Context, prefix string) (err error) {
	d := database{prefix: prefix, programs: laundryPrograms, afterwards: runCrash, check: data.CheckLaundryRows}
	for range 5 {
		err = d.write(ctx)
		if !errors.Is(err, data.ErrNoPacks) {
			break
		}
	}
	return err
}

// laundryPrograms returns the program before the one that crashes. On etcd, it writes the export.
func laundryPrograms(path string) []program {
	fill := func(ctx context.Context, node *cajun.Node) error {
		if err := data.FillLaundry(ctx, node); err != nil {
			return err
		}
		prefix, isEtcd := strings.CutSuffix(path, "etcd")
		if !isEtcd {
			return nil
		}

		var export bytes.Buffer
		if err := bulk.Export(ctx, node, bulk.Kind(laundryv1cajun.LaundryKind), &export, bulk.ExportOptions{Hidden: true}); err != nil {
			return err
		}
		return os.WriteFile(prefix+"export.jsonl", export.Bytes(), 0o644)
	}
	return []program{{data.JammedLaundry().Host(), fill}}
}

// runCrash runs the child until it has been killed.
func runCrash(ctx context.Context, in stores, path string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	task, err := json.Marshal(crashTask{in, path})
	if err != nil {
		return err
	}

	child := exec.CommandContext(ctx, self)
	child.Env = append(os.Environ(), crashVariable+"="+string(task))
	child.Stderr = os.Stderr
	err = child.Run()
	wasKilled := child.ProcessState != nil && !child.ProcessState.Exited()
	if !wasKilled {
		return fmt.Errorf("the node of the laundry has not crashed: %v", err)
	}
	return ctx.Err()
}

// jamAndCrash is the child. It returns only after a failure.
func jamAndCrash(ctx context.Context, encoded string) error {
	var task crashTask
	if err := json.Unmarshal([]byte(encoded), &task); err != nil {
		return err
	}
	self, err := os.FindProcess(os.Getpid())
	if err != nil {
		return err
	}

	jammed := data.JammedLaundry()
	crash := func(ctx context.Context, node *cajun.Node) error {
		if err := data.JamLaundry(ctx, node, jammed); err != nil {
			return err
		}
		if err := writeAttempts(jammed.Ledger, task.Path); err != nil {
			return err
		}
		return self.Kill()
	}
	return program{jammed.Host(), crash}.run(ctx, task.Stores)
}
