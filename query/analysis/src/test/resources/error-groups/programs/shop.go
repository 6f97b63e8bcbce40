package main

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
)

type book struct{ lines []int }

func record(fault string, err any) {
	fmt.Printf("#### %s\n%T\n%v\n%s", fault, err, err, debug.Stack())
}

func (b *book) line(order int) int {
	return b.lines[order]
}

func each(order int, visit func(int)) {
	visit(order)
}

func total(order int) {
	var sums map[int]int
	each(order, func(line int) { sums[line]++ })
}

func first[T any](values []T, order int) T {
	panic(fmt.Sprintf("order %d has %d values", order, len(values)))
}

func handle(fault string, order int) error {
	switch fault {
	case "index":
		(&book{}).line(order)
	case "nil":
		(*book)(nil).line(order)
	case "closure":
		total(order)
	case "generic":
		first([]int{}, order)
	case "declined":
		return fmt.Errorf("charge order %d: %w", order, errors.New("card declined"))
	}
	return fmt.Errorf("load order %d: %w", order, os.ErrNotExist)
}

func serve(fault string, order int) {
	defer func() {
		if value := recover(); value != nil {
			record(fault, value)
		}
	}()
	record(fault, handle(fault, order))
}

func main() {
	for _, fault := range []string{"index", "nil", "closure", "generic", "declined", "missing"} {
		for _, text := range os.Args[1:] {
			order, _ := strconv.Atoi(text)
			serve(fault, order)
		}
	}
}
