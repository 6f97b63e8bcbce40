package main

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/klauspost/compress/snappy"
	metricspb "go.opentelemetry.io/proto/otlp/metrics/v1"
	"google.golang.org/protobuf/proto"
)

// receivedSamples has the times and value bits of each series, by its attributes.
type receivedSamples map[string][]uint64

func (r receivedSamples) add(labels map[string]string, millis, bits uint64) {
	key := fmt.Sprint(labels)
	r[key] = append(r[key], millis, bits)
}

func (r receivedSamples) addRemoteWrite(compressed []byte) error {
	body, err := snappy.Decode(nil, compressed)
	for timeSeries := range fields(body) {
		if timeSeries.num != 1 {
			continue
		}
		labels := map[string]string{}
		for f := range fields(timeSeries.bytes) {
			if f.num == 1 {
				pair := slices.Collect(fields(f.bytes))
				name := string(pair[0].bytes)
				labels[cmp.Or(targetKeys[name], name)] = string(pair[1].bytes)
			} else {
				millis, _ := binary.Uvarint(f.bytes[10:])
				r.add(labels, millis, binary.LittleEndian.Uint64(f.bytes[1:]))
			}
		}
	}
	return err
}

func (r receivedSamples) addOTLP(body []byte) error {
	var request metricspb.MetricsData
	err := proto.Unmarshal(body, &request)
	for _, resource := range request.ResourceMetrics {
		for _, metric := range resource.ScopeMetrics[0].Metrics {
			for _, point := range slices.Concat(metric.GetSum().GetDataPoints(), metric.GetGauge().GetDataPoints()) {
				labels := map[string]string{"__name__": metric.Name}
				for _, pair := range slices.Concat(resource.Resource.Attributes, point.Attributes) {
					labels[pair.Key] = pair.Value.GetStringValue()
				}
				bits := math.Float64bits(point.GetAsDouble())
				if point.Flags == 1 {
					bits = staleMarker
				}
				r.add(labels, point.TimeUnixNano/1e6, bits)
			}
		}
	}
	return err
}

func receiveKubernetes(t *testing.T, decode func(receivedSamples, []byte) error, runs ...string) receivedSamples {
	received := receivedSamples{}
	var lock sync.Mutex
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		lock.Lock()
		defer lock.Unlock()
		body, _ := io.ReadAll(r.Body)
		if err := decode(received, body); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	for _, run := range runs {
		if err := cmdKubernetes(t.Context(), strings.Fields(run+" -pods=13 -deploy-at=2 -start=1800000000 -url="+server.URL)); err != nil {
			t.Fatal(err)
		}
	}
	return received
}

func TestKubernetesSamplesDependOnNeitherProtocolNorBatches(t *testing.T) {
	written := receiveKubernetes(t, receivedSamples.addRemoteWrite, "-to=4 -batch=3")
	exported := receiveKubernetes(t, receivedSamples.addOTLP, "-otlp -to=2", "-otlp -from=2 -to=4")
	if want := (13 + podsPerWorkload) * 200; len(written) != want {
		t.Fatalf("%d series, want %d", len(written), want)
	}
	if !maps.EqualFunc(written, exported, slices.Equal) {
		t.Fatal("OTLP and remote write have different samples")
	}
}
