package memory

import (
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// This file reads what Linux tells about the memory of the process. Other systems do not have these files, so the results are 0.
//
// It does not use automemlimit, which reports no limit for a cgroup with only memory.high, and which every program would link.

// noCgroupLimit is the smallest value that means no limit. Version 1 of cgroups has no word for that, and shows a huge number.
const noCgroupLimit = 1 << 62

// statFile of version 1 has a line that begins with inheritedLimit. That is the smallest limit of the cgroup and of its parents, also of
// those that are not mounted. Version 2 has no such line.
const statFile, inheritedLimit = "memory.stat", "hierarchical_memory_limit "

// cgroupFiles returns the files that may have a memory limit of the process: those of its cgroups, and of their parents.
func cgroupFiles(root fs.FS) (files []string) {
	for line := range strings.Lines(readText(root, "proc/self/cgroup")) {
		fields := strings.SplitN(strings.TrimSuffix(line, "\n"), ":", 3)
		if len(fields) < 3 {
			continue
		}
		system := "cgroup2"
		names := []string{"memory.max", "memory.high"}
		if fields[1] != "" {
			if !hasMemory(fields[1]) {
				continue
			}
			system = "cgroup"
			names = []string{"memory.limit_in_bytes"}
		}
		for i, folder := range cgroupFolders(root, system, fields[2]) {
			if i == 0 && system == "cgroup" { // the kernel needs long for the statistics of a parent with many children
				files = append(files, strings.TrimPrefix(path.Join(folder, statFile), "/"))
			}
			for _, name := range names {
				files = append(files, strings.TrimPrefix(path.Join(folder, name), "/"))
			}
		}
	}
	return files
}

// cgroupFolders returns the folders of a cgroup and of its parents, as far as they are mounted. A container often has only its
// own cgroup, at the mount point.
func cgroupFolders(root fs.FS, system, cgroup string) (folders []string) {
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)
	for line := range strings.Lines(readText(root, "proc/self/mountinfo")) {
		before, after, _ := strings.Cut(line, " - ")
		mount := strings.Fields(before)
		about := strings.Fields(after)
		if len(mount) < 5 || len(about) < 3 || about[0] != system || (system == "cgroup" && !hasMemory(about[2])) {
			continue
		}
		top := unescape.Replace(mount[3])
		point := unescape.Replace(mount[4])
		below, isBelow := strings.CutPrefix(cgroup+"/", strings.TrimSuffix(top, "/")+"/")
		if !isBelow || slices.Contains(strings.Split(below, "/"), "..") {
			continue // the mount shows other cgroups
		}
		for below = path.Clean("/" + below); below != "/"; below = path.Dir(below) {
			folders = append(folders, path.Join(point, below))
		}
		folders = append(folders, point)
	}
	return folders
}

// hasMemory reports whether a list of controllers has the one for memory.
func hasMemory(list string) bool { return slices.Contains(strings.Split(list, ","), "memory") }

// cgroupLimit returns the smallest limit in these files in bytes, or 0.
func cgroupLimit(root fs.FS, files []string) (limit int64) {
	for _, name := range files {
		text := readText(root, name)
		if path.Base(name) == statFile {
			_, text, _ = strings.Cut("\n"+text, "\n"+inheritedLimit)
			text, _, _ = strings.Cut(text, "\n")
		}
		n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
		if err == nil && n > 0 && n < noCgroupLimit && (limit == 0 || n < limit) {
			limit = n
		}
	}
	return limit
}

// residentPages returns how many pages of the process are in the machine's memory: those of files, and the others.
func residentPages(root fs.FS) (ofFiles, others int64) {
	fields := strings.Fields(readText(root, "proc/self/statm"))
	if len(fields) < 3 {
		return 0, 0
	}
	all, _ := strconv.ParseInt(fields[1], 10, 64)
	ofFiles, _ = strconv.ParseInt(fields[2], 10, 64)
	return ofFiles, all - ofFiles
}

// readText returns the contents of a file, or nothing if it cannot be read.
func readText(root fs.FS, name string) string {
	b, err := fs.ReadFile(root, name)
	if err != nil {
		return ""
	}
	return string(b)
}
