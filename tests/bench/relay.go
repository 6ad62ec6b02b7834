// A TCP relay that delays data in both directions.
//
//	relay LISTEN TARGET DELAY
package main

import (
	"log"
	"net"
	"os"
	"time"
)

type chunk struct {
	due  time.Time
	data []byte
}

func carry(from, to net.Conn, delay time.Duration) {
	chunks := make(chan chunk, 1024)
	go func() {
		defer to.Close()
		for next := range chunks {
			time.Sleep(time.Until(next.due))
			to.Write(next.data) // the reader of the other direction notices a failure
		}
	}()
	defer close(chunks)
	buffer := make([]byte, 64<<10)
	for {
		length, err := from.Read(buffer)
		if err != nil {
			return
		}
		chunks <- chunk{time.Now().Add(delay), append([]byte(nil), buffer[:length]...)}
	}
}

func main() {
	delay, err := time.ParseDuration(os.Args[3])
	if err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for {
		client, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		server, err := net.Dial("tcp", os.Args[2])
		if err != nil {
			client.Close()
			continue
		}
		go carry(client, server, delay)
		go carry(server, client, delay)
	}
}
