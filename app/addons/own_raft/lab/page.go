package main

// Puts a trace into raftarium.html, which is all of Raftarium in one file.

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// In the lab.go of a release, this is raftarium.html with gzip and in base64. scripts/web fills it in.
const packedPage = ""

// This tag must match app/front_ends/web/page/page.html.
const traceTag = `<script type="application/gzip" id="trace">`

// pageFolders returns where raftarium.html may be: here, beside lab.go, or where Raftarium puts it.
func pageFolders() []string {
	_, source, _, _ := runtime.Caller(0)
	program, _ := os.Executable()
	beside := filepath.Dir(source)
	return []string{".", beside, filepath.Dir(program), filepath.Join(beside, "../../build/web"), filepath.Join(beside, "../.."),
		"/usr/local/share/raftarium", "/usr/share/raftarium"}
}

func findPage() (string, error) {
	if packedPage != "" {
		unpacked, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packedPage)))
		if err != nil {
			return "", err
		}
		page, err := io.ReadAll(unpacked)
		return string(page), err
	}
	problem := errors.New("-page needs raftarium.html beside lab.go; Raftarium's releases have that file, and a lab.go with it inside")
	for _, folder := range pageFolders() {
		name := filepath.Join(folder, "raftarium.html")
		if page, err := os.ReadFile(name); err == nil && bytes.Contains(page, []byte(traceTag)) {
			return string(page), nil
		} else if err == nil {
			problem = fmt.Errorf("%s is too old for -page; replace it with the newest one", name)
		}
	}
	return "", problem
}

// pageWith returns the page with the trace inside. It opens under the given name.
func pageWith(page, name string, trace []byte) []byte {
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	_, _ = writer.Write(trace) // writing to memory cannot fail
	_ = writer.Close()
	tag := fmt.Sprintf(`%s data-name="%s">`, strings.TrimSuffix(traceTag, ">"), html.EscapeString(name))
	return []byte(strings.Replace(page, traceTag, tag+base64.StdEncoding.EncodeToString(packed.Bytes()), 1))
}
