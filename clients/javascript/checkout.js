// One release of a small instrumented service, for browser tests. Version 1.0 declines 3 cards.
// Version 2.0 declines 2, and fails 4 times on a missing coupon. Every exception is recorded in two spans and logged.
//
// usage: node checkout.js VERSION SECONDS_AGO [SUCCESSFUL_ORDERS]
//     The exporter is configured with the OTEL_EXPORTER_OTLP_* variables, and the resource with OTEL_RESOURCE_ATTRIBUTES.

import { logs, SeverityNumber, SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import { resourceFromAttributes } from "@opentelemetry/resources";
import { NodeSDK } from "@opentelemetry/sdk-node";

const [version, secondsAgo, successes = "0"] = process.argv.slice(2);
const time = new Date(Date.now() - Number(secondsAgo) * 1000);

Object.assign(process.env, {
  OTEL_LOGS_EXPORTER: "otlp",
  OTEL_METRICS_EXPORTER: "none",
  OTEL_NODE_RESOURCE_DETECTORS: "env",
});
const sdk = new NodeSDK({
  resource: resourceFromAttributes({
    "service.name": "checkout",
    "service.version": version,
  }),
});
sdk.start();

function inSpan(name, kind, body) {
  trace.getTracer("checkout").startActiveSpan(name, { kind, startTime: time }, (span) => {
    try {
      body();
    } catch (error) {
      span.recordException(error, time);
      span.setStatus({ code: SpanStatusCode.ERROR });
      if (kind !== SpanKind.SERVER) {
        throw error;
      }
      logs
        .getLogger("checkout")
        .emit({
          timestamp: time,
          severityNumber: SeverityNumber.ERROR,
          body: "request failed",
          attributes: {
            "exception.type": error.name,
            "exception.message": error.message,
            "exception.stacktrace": error.stack,
          },
        });
    } finally {
      span.end(time);
    }
  });
}

function charge(order) {
  throw new RangeError(`the card of order ${order} was declined`);
}

function applyCoupon() {
  return JSON.parse("{}").coupon.discount;
}

const steps =
  version === "1.0" ? Array(3).fill(charge) : [charge, charge, ...Array(4).fill(applyCoupon)];
steps.forEach((step, order) =>
  inSpan("POST /orders", SpanKind.SERVER, () =>
    inSpan(step.name, SpanKind.INTERNAL, () => step(order)),
  ),
);
for (let order = 0; order < Number(successes); order++) {
  inSpan("POST /orders", SpanKind.SERVER, () => {});
}
await sdk.shutdown();
