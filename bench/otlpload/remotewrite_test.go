package main

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/klauspost/compress/snappy"
)

func TestRemoteWriteSendsEverySample(t *testing.T) {
	samplesBySeries := map[string]int{}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		compressed, _ := io.ReadAll(r.Body)
		body, err := snappy.Decode(nil, compressed)
		if err != nil {
			t.Error(err)
		}
		for timeSeries := range fields(body) {
			labels := ""
			for f := range fields(timeSeries.bytes) {
				if f.num == 1 {
					labels += string(f.bytes)
				} else {
					samplesBySeries[labels]++
				}
			}
		}
	}))
	err := remoteWrite(context.Background(), remoteWriteConfig{hosts: 21, samples: 5, batch: 2, end: 1_800_000_000, url: server.URL})
	server.Close()
	if err != nil || len(samplesBySeries) != 2100 {
		t.Fatalf("%d series, error %v; want 2100", len(samplesBySeries), err)
	}
	for labels, samples := range samplesBySeries {
		if samples != 5 {
			t.Fatalf("%q has %d samples, want 5", labels, samples)
		}
	}
}

func TestRemoteWriteReportsRejection(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	err := remoteWrite(context.Background(), remoteWriteConfig{hosts: 1, samples: 1, batch: 1, url: server.URL})
	if err == nil || !strings.Contains(err.Error(), "status 404") {
		t.Fatalf("error %v, want status 404", err)
	}
}
