module raftarium/lab

go 1.22
