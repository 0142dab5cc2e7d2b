//go:build lab && go1.21

package labrpc

import (
	"bytes"
	"log"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"

	"MODULE/labgob"
)

// A Server has services, such as a Raft and a key-value server, and calls their handlers.
type Server struct {
	Life     *runtime.LabLife // of its handlers; nil for the tester's own services
	services atomic.Pointer[[]*Service]
	count    atomic.Int64
	forward  func(method string, request []byte) ([]byte, bool)
}

type Service struct {
	name     string
	receiver reflect.Value
}

type Answer struct {
	Bytes []byte
	OK    bool
}

func MakeServer() *Server {
	s := &Server{}
	s.services.Store(new([]*Service))
	return s
}

func MakeService(receiver any) *Service {
	v := reflect.ValueOf(receiver)
	return &Service{reflect.Indirect(v).Type().Name(), v}
}

func (s *Server) AddService(service *Service) {
	services := append([]*Service{service}, *s.services.Load()...)
	s.services.Store(&services)
}

func (s *Server) SetDispatch(forward func(string, []byte) ([]byte, bool)) { s.forward = forward }
func (s *Server) GetCount() int                                           { return int(s.count.Load()) }

func (s *Server) service(name string) *Service {
	for _, service := range *s.services.Load() {
		if service.name == name {
			return service
		}
	}
	return nil
}

// Start runs a handler in a goroutine of the server. No answer comes if the server is killed first.
func (s *Server) Start(method string, request []byte) <-chan Answer {
	s.count.Add(1)
	done := make(chan Answer, 1)
	caller := runtime.LabCurrentLife()
	runtime.LabSetLife(s.Life) // the new goroutine must outlive a caller that is killed
	go func() {
		if fakeTime {
			begins()
		}
		if s.forward == nil {
			_, answer := s.handle(method, request)
			done <- Answer{answer, true}
			return
		}
		answer, ok := s.forward(method, request)
		done <- Answer{answer, ok}
	}()
	runtime.LabSetLife(caller)
	return done
}

func (s *Server) handle(method string, request []byte) (reflect.Value, []byte) {
	serviceName, name, _ := strings.Cut(method, ".")
	service := s.service(serviceName)
	if service == nil {
		log.Fatalf("labrpc: %s is called, but this server has no service %s", method, serviceName)
	}
	handler := service.receiver.MethodByName(name)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		log.Fatalf("labrpc: %s is called, but %s has no exported method %s(args, *reply)", method, serviceName, name)
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	Unmarshall(request, args.Interface())
	m := recordArrival(request, service)
	handler.Call([]reflect.Value{args.Elem(), reply})
	recordReply(m, reply)
	// A reply without exported fields cannot be encoded. The caller then reports that.
	answer := new(bytes.Buffer)
	_ = labgob.NewEncoder(answer).Encode(reply.Interface())
	return reply, answer.Bytes()
}

func Marshall(value any) []byte {
	b := new(bytes.Buffer)
	if err := labgob.NewEncoder(b).Encode(value); err != nil {
		log.Fatalf("labrpc: %T cannot be encoded: %v", value, err)
	}
	return b.Bytes()
}

func Unmarshall(b []byte, value any) {
	if err := labgob.NewDecoder(bytes.NewBuffer(b)).Decode(value); err != nil {
		log.Fatalf("labrpc: %T cannot be decoded: %v", value, err)
	}
}
