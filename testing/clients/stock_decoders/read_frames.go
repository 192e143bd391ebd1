// The arguments are the template ids whose ranges to check.
package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"os"
	"slices"

	codecs "frames/codecs"
)

type message interface {
	Decode(m *codecs.SbeGoMarshaller, r io.Reader, version uint16, blockLength uint16, checksRanges bool) error
}

func main() {
	input, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	for len(input) > 0 {
		length := int(binary.BigEndian.Uint32(input))
		field := func(at int) uint16 { return binary.LittleEndian.Uint16(input[at:]) }
		body := bytes.NewReader(input[14:length])
		checksRanges := slices.Contains(os.Args[1:], fmt.Sprint(field(8)))
		if err := decoder(field(8)).Decode(codecs.NewSbeGoMarshaller(), body, field(12), field(6), checksRanges); err != nil {
			log.Fatalf("template %d: %v", field(8), err)
		}
		fmt.Println(length - body.Len())
		input = input[length:]
	}
}
