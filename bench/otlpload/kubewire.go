package main

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/klauspost/compress/s2"
)

const (
	kubeSamplesPerRequest = 2000 // Prometheus's default
	staleMarker           = 0x7ff0000000000002
)

// The resource attributes from which the labels of a target are derived.
var targetKeys = map[string]string{"job": "service.name", "instance": "service.instance.id"}

// scrapes is a half-open range of scrapes, which have values or staleness markers.
type scrapes struct {
	from, to int
	isStale  bool
}

func (s *kubeSeries) isCounter() bool { return strings.HasSuffix(s.name, "_total") }

// seriesLabels encodes a data point's attributes, or all labels of a TimeSeries except its name.
func (k *kubeConfig) seriesLabels(target *kubeTarget, pairs []string) []byte {
	if !k.otlp {
		return encodeLabels(with(target.labels, pairs...)...)
	}
	var e enc
	for pair := range slices.Chunk(pairs, 2) {
		e.kvStr(7, pair[0], pair[1])
	}
	return e.b
}

// encode appends a target's samples, and returns their count. The target's number decides its offset in the interval.
func (k *kubeConfig) encode(e *enc, target *kubeTarget, number int, batch scrapes) int {
	millis := func(scrape int) uint64 {
		return uint64(k.start*1000 + int64(scrape)*k.interval.Milliseconds() - 1 - int64(number)*7919%25_000)
	}
	if k.otlp {
		target.encodeResourceMetrics(e, batch, millis)
	} else {
		target.encodeTimeSeries(e, batch, millis)
	}
	return len(target.series) * (batch.to - batch.from)
}

func (t *kubeTarget) encodeTimeSeries(e *enc, batch scrapes, millis func(int) uint64) {
	for _, s := range t.series {
		timeSeries := e.open(1)
		name := e.open(1)
		e.str(1, "__name__")
		e.str(2, s.name)
		e.close(name)
		e.b = append(e.b, s.labels...)
		for scrape := batch.from; scrape < batch.to; scrape++ {
			bits := math.Float64bits(s.at(scrape - t.born))
			if batch.isStale {
				bits = staleMarker
			}
			sample := e.open(2)
			e.fix64Always(1, bits)
			e.uvar(2, millis(scrape))
			e.close(sample)
		}
		e.close(timeSeries)
	}
}

func (t *kubeTarget) encodeResourceMetrics(e *enc, batch scrapes, millis func(int) uint64) {
	resourceMetrics := e.open(1)
	resource := e.open(1)
	for pair := range slices.Chunk(t.labels, 2) {
		e.kvStr(1, cmp.Or(targetKeys[pair[0]], pair[0]), pair[1])
	}
	e.close(resource)
	scopeMetrics := e.open(2)
	for _, s := range t.series {
		metric := e.open(2)
		e.str(1, s.name)
		var data mark
		if s.isCounter() {
			data = e.open(7) // a sum,
			e.uvar(2, 2)     // cumulative
			e.uvar(3, 1)     // and monotonic
		} else {
			data = e.open(5) // a gauge
		}
		for scrape := batch.from; scrape < batch.to; scrape++ {
			point := e.open(1)
			e.fix64(3, millis(scrape)*1e6)
			e.dblAlways(4, s.at(scrape-t.born))
			e.b = append(e.b, s.labels...)
			if batch.isStale {
				e.uvar(8, 1) // the flag for no recorded value
			}
			e.close(point)
		}
		e.close(data)
		e.close(metric)
	}
	e.close(scopeMetrics)
	e.close(resourceMetrics)
}

// metadata returns a WriteRequest with the types of the pod's metrics.
func (p *kubePod) metadata() []byte {
	const counter, gauge, histogram = 1, 2, 3
	types := map[string]uint64{"http_request_duration_seconds": histogram}
	for _, s := range slices.Concat(p.cadvisor.series, p.state.series) {
		if types[s.name] = gauge; s.isCounter() {
			types[s.name] = counter
		}
	}
	var e enc
	for name, metricType := range types {
		entry := e.open(3)
		e.uvar(1, metricType)
		e.str(2, name)
		e.close(entry)
	}
	return e.b
}

func (k *kubeConfig) post(ctx context.Context, body []byte) error {
	header := http.Header{"Content-Type": {"application/x-protobuf"}}
	if !k.otlp {
		header, body = remoteWriteHeader(), s2.EncodeSnappy(nil, body)
	}
	if k.tenant != "" {
		header.Set("X-Scope-OrgID", k.tenant)
	}
	return postWrite(ctx, k.url, header, body)
}
