module minikv

go 1.22
