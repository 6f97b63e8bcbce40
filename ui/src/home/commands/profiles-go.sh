mkdir -p hello-go && cd hello-go
go mod init hello-go
cat > main.go <<'END'
package main

import (
    "context"
    "log"
    "math"
    "os"

    otelpyroscope "github.com/grafana/otel-profiling-go"
    "github.com/grafana/pyroscope-go"
    "go.opentelemetry.io/otel"
    "go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
    "go.opentelemetry.io/otel/sdk/resource"
    "go.opentelemetry.io/otel/sdk/trace"
)

func work() (sum float64) {
    for i := range 20_000_000 {
        sum += math.Sqrt(float64(i))
    }
    return sum
}

func main() {
    ctx := context.Background()
    exporter, err := otlptracehttp.New(ctx)
    if err != nil {
        log.Fatal(err)
    }
    otel.SetTracerProvider(otelpyroscope.NewTracerProvider(trace.NewTracerProvider(trace.WithBatcher(exporter))))
    tags := map[string]string{}
    for _, attribute := range resource.Environment().Attributes() {
        tags[string(attribute.Key)] = attribute.Value.AsString()
    }
    if _, err := pyroscope.Start(pyroscope.Config{
        ApplicationName:   os.Getenv("OTEL_SERVICE_NAME"),
        ServerAddress:     os.Getenv("OTEL_EXPORTER_OTLP_ENDPOINT"),
        BasicAuthUser:     "token", # if token
        BasicAuthPassword: os.Getenv("HELIOGRAPH_TOKEN"), # if token
        Tags:              tags,
    }); err != nil {
        log.Fatal(err)
    }

    for sum := 0.0; sum >= 0; {
        _, span := otel.Tracer("hello").Start(ctx, "say hello")
        sum = work()
        span.End()
    }
}
END
go get github.com/grafana/pyroscope-go@v1.5.1 github.com/grafana/otel-profiling-go@v0.7.0
go get go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp@v1.48.0
go build

export OTEL_SERVICE_NAME=hello-go
export OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4318
export OTEL_EXPORTER_OTLP_HEADERS="Authorization=Bearer%20$HELIOGRAPH_TOKEN" # if token
export SSL_CERT_FILE="$HELIOGRAPH_CA_FILE" # if tls

./hello-go
