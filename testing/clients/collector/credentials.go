package main

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
)

// do makes a request with the token in HELIOGRAPH_TOKEN, trusting the authorities in
// HELIOGRAPH_CA_FILE, where these are set.
func do(request *http.Request) (*http.Response, error) {
	if token := os.Getenv("HELIOGRAPH_TOKEN"); token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	file := os.Getenv("HELIOGRAPH_CA_FILE")
	if file == "" {
		return http.DefaultClient.Do(request)
	}
	pem, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	authorities := x509.NewCertPool()
	authorities.AppendCertsFromPEM(pem)
	client := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: authorities}}}
	return client.Do(request)
}
