package gittree

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// The modes of entries in a tree of git that are no ordinary files.
const (
	modeSymlink   = "120000"
	modeSubmodule = "160000"
)

// entry is a file of a commit. Its path begins at the root of the outermost repository.
type entry struct{ mode, object, path string }

// copier copies the files of one revision.
type copier struct {
	// top is the root of the work tree, and to that of the copy.
	top    string
	to     *os.Root
	wanted func(path string) bool
	gaps   []Gap
	links  []string
}

// Copy writes the wanted files of a revision to an empty folder, and the symbolic links that stay within it. It returns the submodules
// that it had to leave out. wanted gets paths below Top, with slashes. Unlike git archive, Copy follows submodules and disregards
// export-ignore.
func (r *Repository) Copy(ctx context.Context, revision, folder string, wanted func(path string) bool) ([]Gap, error) {
	commit, err := r.run(ctx, "rev-parse", "--verify", "--end-of-options", revision+"^{commit}")
	if err != nil {
		return nil, fmt.Errorf("git cannot find the revision %s: check its name, and fetch it if the clone is shallow: %w", revision, err)
	}

	to, err := os.OpenRoot(folder)
	if err != nil {
		return nil, err
	}
	defer to.Close()

	c := &copier{top: r.Top, to: to, wanted: wanted}
	if err := c.copyCommit(ctx, r, commit, ""); err != nil {
		return nil, fmt.Errorf("git cannot read the files of %s: %w", revision, err)
	}
	if err := c.removeLinksToOutside(); err != nil {
		return nil, err
	}
	return c.gaps, nil
}

// removeLinksToOutside removes the links that lead to files of today. Links can lead through others, so the copy must be complete.
func (c *copier) removeLinksToOutside() error {
	folder, err := RealPath(c.to.Name())
	if err != nil {
		return err
	}

	for _, link := range c.links {
		target, err := filepath.EvalSymlinks(filepath.Join(folder, filepath.FromSlash(link)))
		if err != nil || Contains(folder, target) {
			continue
		}
		if err := c.to.Remove(link); err != nil {
			return err
		}
	}
	return nil
}

// copyCommit copies a commit of the repository or of a submodule. prefix is the folder of the submodule with a slash, or "".
func (c *copier) copyCommit(ctx context.Context, r *Repository, commit, prefix string) error {
	listing, err := r.run(ctx, "ls-tree", "-r", "-z", "--full-tree", commit)
	if err != nil {
		return err
	}

	var files []entry
	for line := range strings.SplitSeq(listing, "\x00") {
		head, name, _ := strings.Cut(line, "\t")
		fields := strings.Fields(head)
		if len(fields) != 3 {
			continue // the end of the listing
		}

		e := entry{mode: fields[0], object: fields[2], path: prefix + name}
		if e.mode == modeSubmodule {
			checkout := filepath.Join(c.top, filepath.FromSlash(e.path))
			candidates := r.submoduleRepositories(ctx, commit, name, checkout)
			if err := c.copySubmodule(ctx, candidates, e); err != nil {
				return err
			}
		} else if e.mode == modeSymlink || c.wanted(e.path) {
			files = append(files, e)
		}
	}
	return c.copyFiles(ctx, r, files)
}

// copySubmodule copies a submodule from the first repository that has its commit, or records the gap.
func (c *copier) copySubmodule(ctx context.Context, candidates []*Repository, e entry) error {
	for _, r := range candidates {
		_, err := r.run(ctx, "cat-file", "-e", e.object+"^{commit}")
		if err == nil {
			return c.copyCommit(ctx, r, e.object, e.path+"/")
		}
	}

	gap := notCheckedOut(e.path)
	if len(candidates) > 0 {
		gap.Problem = "lacks the commit " + e.object
		gap.Do = fmt.Sprintf("run git fetch origin %s in the submodule", e.object)
	}
	c.gaps = append(c.gaps, gap)
	return nil
}

// copyFiles reads all files with one command.
func (c *copier) copyFiles(ctx context.Context, r *Repository, files []entry) error {
	var objects, stderr bytes.Buffer
	for _, e := range files {
		fmt.Fprintln(&objects, e.object)
	}

	ctx, stop := context.WithCancel(ctx)
	defer stop()
	cmd := r.command(ctx, "cat-file", "--batch")
	cmd.Stdin = &objects
	cmd.Stderr = &stderr
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	contents := bufio.NewReader(stdout)
	for _, e := range files {
		if err := c.copyFile(e, contents); err != nil {
			stop()
			cmd.Wait()
			return fmt.Errorf("%s: %w %s", e.path, err, strings.TrimSpace(stderr.String()))
		}
	}
	return cmd.Wait()
}

// copyFile writes the next object in the output of git cat-file --batch.
func (c *copier) copyFile(e entry, contents *bufio.Reader) error {
	header, err := contents.ReadString('\n')
	if err != nil {
		return err
	}
	var size int
	_, err = fmt.Sscanf(header, e.object+" blob %d", &size)
	if err != nil {
		return errors.New("the repository lacks its content")
	}

	content := make([]byte, size+len("\n"))
	if _, err := io.ReadFull(contents, content); err != nil {
		return err
	}
	content = content[:size]

	if err := c.to.MkdirAll(path.Dir(e.path), 0o700); err != nil {
		return err
	}
	if e.mode == modeSymlink {
		c.links = append(c.links, e.path)
		return c.to.Symlink(c.linkTarget(string(content)), e.path)
	}
	return c.to.WriteFile(e.path, content, 0o600)
}

// linkTarget returns the target of a link in the copy. An absolute path into the work tree would lead to today's files.
func (c *copier) linkTarget(target string) string {
	relative, err := filepath.Rel(c.top, target)
	if err != nil || !filepath.IsLocal(relative) {
		return target
	}
	return filepath.Join(c.to.Name(), relative)
}
