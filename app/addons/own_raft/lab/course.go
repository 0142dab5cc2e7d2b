package main

// With -course, a hand-in is graded by the course's tests, and not by those that it brings along.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

func isTestFile(file string) bool { return strings.HasSuffix(file, "_test.go") }

// isOfTester leaves out the Persister, to which students add methods.
func (lab *folder) isOfTester(file string) bool {
	if name, _ := lab.short(file); lab.tiny {
		return isTestFile(file) || strings.HasPrefix(name, tinyTests+"/")
	}
	return strings.HasSuffix(file, ".go") && !lab.isStudents(file) && filepath.Base(file) != "persister.go"
}

// copyFiles follows no link below `from`, and skips hidden folders.
func copyFiles(to, from string, wanted func(file string) bool) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && entry.Name()[0] == '.':
			return fs.SkipDir
		case !entry.Type().IsRegular() || !wanted(source):
			return nil
		}
		text, err := os.ReadFile(source)
		return errors.Join(err, os.MkdirAll(filepath.Dir(target), 0o755), os.WriteFile(target, text, 0o644))
	})
}

func (o classOptions) courseLabs() (*folder, error) {
	if dir, _ := filepath.Abs(o.course); labsBelow(dir) != "" {
		return folderAt(labsBelow(dir))
	}
	return nil, fmt.Errorf("-course: %s holds no labs", o.course)
}

// withCourseTests copies a hand-in. The caller removes the returned folder, also after an error.
func (o classOptions) withCourseTests(src string) (string, error) {
	course, err := o.courseLabs()
	if err != nil {
		return "", err
	}
	to, err := os.MkdirTemp("", "hand-in")
	if err != nil {
		return "", err
	}
	if o.uid != 0 {
		err = errors.Join(os.Chown(to, -1, o.uid), os.Chmod(to, 0o750))
	}
	return to, errors.Join(err, copyFiles(to, src, func(file string) bool { return !isTestFile(file) }), copyFiles(to, course.src, course.isOfTester))
}
