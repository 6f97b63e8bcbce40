package main

import (
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	coltrace "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"
)

// deskConfig is one second of the data set of `bench queries --fleet`.
func deskConfig() genConfig {
	return genConfig{Seed: 1, Start: 1_790_000_000_000_000_000, Span: int64(time.Second), Traces: 3100, Logs: 35000, Correlated: 0.6,
		Desks: len(desks), Pods: 5000, Batch: 512, BatchDelay: int64(5 * time.Second)}
}

func TestDesksHaveTheSizeOfTheFirm(t *testing.T) {
	_, m := smallSet(t, deskConfig())
	pods := 0
	for _, ofService := range m.Pods {
		pods += len(ofService)
	}
	if len(m.Pods) != 600 || pods != 5000 {
		t.Errorf("%d services, %d pods", len(m.Pods), pods)
	}
	if spans := float64(m.Stats.Traces.Spans); math.Abs(spans/93000-1) > 0.05 {
		t.Errorf("%v spans", spans)
	}
	spans := m.Stats.Traces.ByService
	if busy, quiet := spans["equities-order-router"], spans["prime-order-router"]; quiet == 0 || busy < 10*quiet {
		t.Errorf("%d spans in the first desk's router, %d in the last one's", busy, quiet)
	}
	if _, again := smallSet(t, deskConfig()); !reflect.DeepEqual(m.Files, again.Files) {
		t.Errorf("files differ: %v, %v", m.Files, again.Files)
	}
}

func TestSpansOfDesksArriveSecondsApart(t *testing.T) {
	dir, _ := smallSet(t, deskConfig())
	type arrival struct{ first, last, spans int64 }
	traces, ownKeys := map[string]arrival{}, map[string]bool{}
	data := open(t, dir, sigTraces)
	for i := range data.n {
		record := data.record(i)
		var request coltrace.ExportTraceServiceRequest
		if err := proto.Unmarshal(data.payload(record), &request); err != nil {
			t.Fatal(err)
		}
		for _, scope := range request.ResourceSpans[0].ScopeSpans {
			for _, span := range scope.Spans {
				a, seen := traces[string(span.TraceId)]
				if !seen {
					a.first = record.send
				}
				traces[string(span.TraceId)] = arrival{a.first, record.send, a.spans + 1}
				for _, attribute := range span.Attributes {
					if strings.HasSuffix(attribute.Key, ".tier") {
						ownKeys[attribute.Key] = true
					}
				}
			}
		}
	}
	var all, apart int64
	for _, a := range traces {
		all += a.spans
		if a.last-a.first > int64(time.Second) {
			apart += a.spans
		}
	}
	if apart < all*9/10 {
		t.Errorf("%d of %d spans are in traces that arrive over more than a second", apart, all)
	}
	if len(ownKeys) < 400 {
		t.Errorf("%d services have attributes of their own", len(ownKeys))
	}
}

func TestDesksHaveTheirOwnTemplates(t *testing.T) {
	g := newLogGen(1, newModel(1, 2, 48), newDict(1), newCounters(&model{}))
	last := len(g.tmpl["futures"][sevError]) - 1
	if got := g.tmpl["futures"][sevError][last].segs[0].lit; got != "Failed to process futures subscription " {
		t.Errorf("template %q", got)
	}
}
