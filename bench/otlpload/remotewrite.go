package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net/http"
	"net/url"
	"time"

	"github.com/klauspost/compress/snappy"
)

const (
	seriesPerWrite = 2000
	scrapeSeconds  = 15
	writeAttempts  = 60
)

type remoteWriteConfig struct {
	hosts, samples, batch int
	end, seed             int64
	url                   string
}

func cmdRemoteWrite(ctx context.Context, args []string) error {
	fs := flags("remote-write")
	var c remoteWriteConfig
	fs.IntVar(&c.hosts, "hosts", 500, "number of hosts, with 100 series each")
	fs.IntVar(&c.samples, "samples", 960, "samples per series, 15 s apart")
	fs.IntVar(&c.batch, "batch", 1, "samples of a series per request; Prometheus sends 1")
	fs.Int64Var(&c.end, "end", time.Now().Unix(), "time of the last sample, in Unix seconds")
	fs.Int64Var(&c.seed, "seed", 1, "the same seed and options produce the same values")
	fs.StringVar(&c.url, "url", "", "remote-write endpoint, on loopback")
	if err := parse(fs, args); err != nil {
		return err
	}
	return remoteWrite(ctx, c)
}

// remoteWrite sends the fleet's samples in time order, one request at a time.
func remoteWrite(ctx context.Context, c remoteWriteConfig) error {
	if c.hosts < 1 || c.samples < 1 || c.batch < 1 {
		return errors.New("remote-write: -hosts, -samples and -batch must be at least 1")
	}
	if err := checkWriteURL(c.url); err != nil {
		return err
	}
	random := rand.New(rand.NewSource(c.seed))
	var all []fleetSeries
	for n := range c.hosts {
		all = append(all, hostSeries(n, random)...)
	}
	var request enc
	for first := 0; first < c.samples; first += c.batch {
		for from := 0; from < len(all); from += seriesPerWrite {
			part := all[from:min(from+seriesPerWrite, len(all))]
			firstSecond := c.end - int64(c.samples-1-first)*scrapeSeconds
			encodeWrite(&request, part, firstSecond, min(c.batch, c.samples-first))
			if err := postWrite(ctx, c.url, remoteWriteHeader(), snappy.Encode(nil, request.b)); err != nil {
				return err
			}
		}
	}
	return nil
}

func checkWriteURL(address string) error {
	target, err := url.Parse(address)
	if err != nil || target.Port() == "" {
		return fmt.Errorf("-url %q must look like http://127.0.0.1:9090/api/v1/write", address)
	}
	return loopbackOnly(target.Host)
}

func remoteWriteHeader() http.Header {
	return http.Header{"Content-Type": {"application/x-protobuf"}, "Content-Encoding": {"snappy"}, "X-Prometheus-Remote-Write-Version": {"0.1.0"}}
}

// encodeWrite fills request with a WriteRequest of the next count samples of each series.
func encodeWrite(request *enc, part []fleetSeries, firstSecond int64, count int) {
	values := make([]float64, len(part)*count)
	for step := range count {
		for i, one := range part {
			values[i*count+step] = one.next()
		}
	}
	request.reset()
	for i, one := range part {
		timeSeries := request.open(1)
		request.b = append(request.b, one.labels...)
		for step := range count {
			sample := request.open(2)
			request.dblAlways(1, values[i*count+step])
			request.uvar(2, uint64(firstSecond+int64(step)*scrapeSeconds)*1000)
			request.close(sample)
		}
		request.close(timeSeries)
	}
}

// postWrite sends one request, and retries it while the server applies backpressure.
func postWrite(ctx context.Context, target string, header http.Header, body []byte) error {
	for attempt := 1; ; attempt++ {
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, target, bytes.NewReader(body))
		if err != nil {
			return err
		}
		request.Header = header
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		text, _ := io.ReadAll(response.Body) // only for the error message
		_ = response.Body.Close()
		if response.StatusCode/100 == 2 {
			return nil
		}
		retryable := response.StatusCode == http.StatusTooManyRequests || response.StatusCode == http.StatusServiceUnavailable
		if !retryable || attempt == writeAttempts {
			return fmt.Errorf("%s: status %d: %s", target, response.StatusCode, text)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Second):
		}
	}
}
