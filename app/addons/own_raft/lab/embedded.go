package main

import (
	"embed"
	"path"
)

//go:embed inside names.go
var embedded embed.FS

// insideFile returns a file by its path from inside/ on. The single lab.go has its own version of this function.
func insideFile(name string) string {
	text, err := embedded.ReadFile(path.Join("inside", name))
	if err != nil {
		panic(err)
	}
	return string(text)
}
