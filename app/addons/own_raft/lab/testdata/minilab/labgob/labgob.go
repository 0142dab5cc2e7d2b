// Stands in for the course's package: encoding/gob with its names.
package labgob

import (
	"encoding/gob"
	"io"
	"reflect"
)

type LabEncoder struct{ e *gob.Encoder }
type LabDecoder struct{ d *gob.Decoder }

func NewEncoder(w io.Writer) *LabEncoder                { return &LabEncoder{gob.NewEncoder(w)} }
func (e *LabEncoder) Encode(v interface{}) error        { return e.e.Encode(v) }
func (e *LabEncoder) EncodeValue(v reflect.Value) error { return e.e.EncodeValue(v) }
func NewDecoder(r io.Reader) *LabDecoder                { return &LabDecoder{gob.NewDecoder(r)} }
func (d *LabDecoder) Decode(v interface{}) error        { return d.d.Decode(v) }
func Register(v interface{})                            { gob.Register(v) }
