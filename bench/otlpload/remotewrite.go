package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sort"
	"time"
)

const writeAttempts = 60

// encodeLabels returns the label fields of a remote-write TimeSeries, sorted by name.
func encodeLabels(pairs ...string) []byte {
	order := make([]int, 0, len(pairs)/2)
	for i := 0; i < len(pairs); i += 2 {
		order = append(order, i)
	}
	sort.Slice(order, func(a, b int) bool { return pairs[order[a]] < pairs[order[b]] })
	var e enc
	for _, i := range order {
		label := e.open(1)
		e.str(1, pairs[i])
		e.str(2, pairs[i+1])
		e.close(label)
	}
	return e.b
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
