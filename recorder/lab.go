package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// lab has the folders of the student's copy of the lab.
type lab struct {
	root string // has the folder labrpc
	raft string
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
					return lab{root, raft}, nil
				}
			}
		}
	}
	return lab{}, errors.New("the recorder works only in MIT's Raft lab, and finds no labrpc/labrpc.go and " +
		"raft/raft.go here or above. Run it in the folder in which you run your tests. " + manual)
}

// compile builds the student's package with its tests, which may have its constants. It returns the compiler's first complaint.
func (l lab) compile(flags string) string {
	build := exec.Command("go", "test", "-c", "-vet=off", "-o", os.DevNull, ".")
	build.Dir = l.raft
	build.Env = append(os.Environ(), "GOFLAGS="+flags, "PWD="+l.raft)
	output, err := build.CombinedOutput()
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
