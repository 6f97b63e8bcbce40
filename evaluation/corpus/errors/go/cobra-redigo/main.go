// Worker: jobs, on Cobra with Redigo and errgroup. Errors are recorded where they occur.
package main

import (
	"fmt"
	"os"
	"time"

	"example.com/shop/telemetry"
	"github.com/gomodule/redigo/redis"
	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"
)

var id, customer = os.Getenv("ORDER_ID"), os.Getenv("CUSTOMER")

func connect() {
	if _, err := redis.Dial("tcp", "127.0.0.1:"+os.Getenv("CLOSED_PORT")); err != nil {
		telemetry.Record(err)
	}
}

func warm() {
	// fault warm: a wrong port
	connect()
}

func evict() {
	// fault evict: a wrong port, through the same helper
	connect()
}

func remind() {
	// fault remind: an error with an unquoted name
	telemetry.Record(fmt.Errorf("customer %s has no address for order %s", customer, id))
}

func expire() {
	var group errgroup.Group
	//+ group.Go(func() error {
	//+ 	return nil
	//+ })
	group.Go(func() error {
		// fault expire: parses a name as a duration, in a goroutine
		_, err := time.ParseDuration(customer)
		telemetry.Record(err)
		return err
	})
	group.Wait()
}

func rank() {
	defer func() { telemetry.Record(recover().(error)) }()
	// fault rank: an index out of range
	fmt.Println([]byte(id)[len(customer)+len(id)])
}

func main() {
	root := &cobra.Command{Use: "jobs"}
	for name, job := range map[string]func(){"warm": warm, "evict": evict, "remind": remind, "expire": expire, "rank": rank} {
		root.AddCommand(&cobra.Command{Use: name, Run: func(*cobra.Command, []string) { job() }})
	}
	root.Execute()
}
