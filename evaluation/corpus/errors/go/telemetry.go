// Package telemetry records an error with the SDK, and prints the attributes of the event.
package telemetry

import (
	"context"
	"encoding/json"
	"os"

	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

func Record(err error) {
	_, span := sdk.NewTracerProvider().Tracer("corpus").Start(context.Background(), "request")
	span.RecordError(err, trace.WithStackTrace(true))
	line := map[string]string{}
	for _, attribute := range span.(sdk.ReadOnlySpan).Events()[0].Attributes {
		line[string(attribute.Key)] = attribute.Value.AsString()
	}
	json.NewEncoder(os.Stdout).Encode(line)
}
