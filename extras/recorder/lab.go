package main

import (
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// lab has the folders of the student's copy of the lab.
type lab struct {
	root string // has the folder labrpc
	raft string
	// files has the paths of the package and its tests, as Go chooses them.
	files []string
}

func exists(path ...string) bool {
	_, err := os.Stat(filepath.Join(path...))
	return err == nil
}

// findLab searches from the working folder upwards.
func findLab() (lab, error) {
	here, err := os.Getwd()
	if err != nil {
		return lab{}, err
	}
	for folder := here; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		for _, root := range []string{folder, filepath.Join(folder, "src")} {
			for _, raft := range []string{here, filepath.Join(root, "raft1"), filepath.Join(root, "raft")} {
				if exists(root, "labrpc", "labrpc.go") && exists(raft, "raft.go") {
					return lab{root: root, raft: raft}, nil
				}
			}
		}
	}
	return lab{}, errors.New("the recorder works only in MIT's Raft lab, and finds no labrpc/labrpc.go and " +
		"raft/raft.go here or above. Run it in the folder in which you run your tests. " + manual)
}

// goCommand runs in the student's package, with these GOFLAGS.
func (l lab) goCommand(flags string, arguments ...string) *exec.Cmd {
	command := exec.Command("go", arguments...)
	command.Dir = l.raft
	command.Env = append(os.Environ(), "GOFLAGS="+flags, "PWD="+l.raft)
	return command
}

// listFiles finds none if Go cannot read the module. The compiler then says why.
func (l lab) listFiles(flags string) (paths []string) {
	const format = `{{join .GoFiles "/"}}/{{join .CgoFiles "/"}}/{{join .TestGoFiles "/"}}/{{join .XTestGoFiles "/"}}`
	names, _ := l.goCommand(flags, "list", "-e", "-find", "-f", format, ".").Output()
	for _, name := range strings.Split(strings.TrimSpace(string(names)), "/") {
		if name != "" {
			paths = append(paths, filepath.Join(l.raft, name))
		}
	}
	return paths
}

// checksums gives " NAME=CRC" for each file, so that a report can tell whether it has changed.
func (l lab) checksums() (list string) {
	for _, path := range l.files {
		if text, err := os.ReadFile(path); err == nil {
			list += fmt.Sprintf(" %s=%d", filepath.Base(path), crc32.ChecksumIEEE(text))
		}
	}
	return list
}

// compile builds the student's package with its tests, which may have its constants. It returns the compiler's first complaint.
func (l lab) compile(flags string) string {
	// Debug information slows the linker.
	output, err := l.goCommand(flags, "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", os.DevNull, ".").CombinedOutput()
	if err == nil {
		return ""
	}
	for _, line := range strings.Split(string(output), "\n") {
		if line != "" && !strings.HasPrefix(line, "#") {
			return strings.TrimSpace(line)
		}
	}
	return err.Error()
}
