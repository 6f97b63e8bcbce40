package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestRemoteWriteReportsRejection(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	err := postWrite(t.Context(), server.URL, remoteWriteHeader(), nil)
	if err == nil || !strings.Contains(err.Error(), "status 404") {
		t.Fatalf("error %v, want status 404", err)
	}
}
