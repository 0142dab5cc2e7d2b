// Package labrpc marks the place of the course's network. lab.go replaces it, so it can be empty.
package labrpc
