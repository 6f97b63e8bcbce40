package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// A large firm: each trading desk runs its own copy of the 24 services, in its own namespace.

// desks are in the order of their traffic. The n-th has 1/n of the traffic of the first.
var desks = strings.Fields(`equities futures options forex bonds etf swaps credit repo metals energy
	crypto agri muni convertibles warrants mortgages inflation volatility index carbon freight
	loans funds prime`)

// sharedServices of the first desk also get half of the calls from the other desks.
var sharedServices = []string{"auth-service", "instrument-ref", "fx-rates", "user-profile"}

const (
	nodesWithoutDesks = 40
	nodesOfDesks      = 300
)

// deskSpecs returns the services of the first n desks. Without desks, they have no prefix.
func deskSpecs(n int) []svcSpec {
	if n == 0 {
		return specs
	}
	var out []svcSpec
	for rank, desk := range desks[:n] {
		for _, sp := range specs {
			out = append(out, sp.ofDesk(desk, 1/float64(rank+1)))
		}
	}
	return out
}

// ofDesk gives a service the desk's own names for its operations, tables, topics and attributes.
func (sp svcSpec) ofDesk(desk string, traffic float64) svcSpec {
	prefixed := func(prefix string) func(string) []string {
		return func(name string) []string { return []string{prefix + name} }
	}
	sp.desk, sp.name = desk, desk+"-"+sp.name
	sp.root *= traffic
	// Replicas are relative. A quiet desk has fewer pods, and each of them is also less busy.
	sp.replicas = int(100 * float64(sp.replicas) * math.Sqrt(traffic))
	sp.rpc = renamed(sp.rpc, prefixed(desk+"."))
	sp.topics = renamed(sp.topics, prefixed(desk+"."))
	sp.consumes = renamed(sp.consumes, prefixed(desk+"."))
	sp.tables = renamed(sp.tables, func(statement string) []string {
		return []string{strings.Replace(statement, " ", " "+desk+".", 1)}
	})
	sp.calls = renamed(sp.calls, func(callee string) []string {
		if desk != desks[0] && slices.Contains(sharedServices, callee) {
			return []string{desk + "-" + callee, desks[0] + "-" + callee}
		}
		return []string{desk + "-" + callee}
	})
	for _, key := range []string{"tier", "mode", "book"} {
		sp.ownKeys = append(sp.ownKeys, "app."+strings.ReplaceAll(sp.name, "-", ".")+"."+key)
	}
	return sp
}

// renamed replaces each name in a weighted list with one or more names, which share its weight.
func renamed(list string, rename func(string) []string) string {
	var out []string
	for _, item := range parseWeighted(list) {
		names := rename(item.name)
		for _, name := range names {
			out = append(out, fmt.Sprintf("%s*%g", name, item.w/float64(len(names))))
		}
	}
	return strings.Join(out, "; ")
}

var (
	ownValues    = []string{"standard", "premium", "trial", "legacy", "partner", "internal"}
	ownValuePick = zipfPicker(len(ownValues), 1)
)

// ownAttributes writes the attributes that only this service has.
func (g *traceGen) ownAttributes(e *enc, s *service) {
	for _, key := range s.ownKeys {
		e.kvStr(9, key, ownValues[ownValuePick.pick(g.r)])
	}
}
