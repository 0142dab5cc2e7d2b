package main

import "embed"

//go:embed inside
var embedded embed.FS

// insideFile returns a file below inside/. The single lab.go has its own version of this function.
func insideFile(name string) string {
	text, err := embedded.ReadFile("inside/" + name)
	if err != nil {
		panic(err)
	}
	return string(text)
}
