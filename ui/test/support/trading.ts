import { sendJson } from "./shop";

export const TRACES = 400;

export const attribute = (key: string, stringValue: string) => ({ key, value: { stringValue } });
const resource = (service: string, namespace = "trading") => ({
  attributes: [attribute("service.name", service), attribute("service.namespace", namespace)],
});
export const nanos = (millis: number) => `${millis}000000`;

/** Gateway calls router, which calls risk. In every tenth trace, risk uses another model and takes a second. */
function orders(startMillis: number) {
  const resourceSpans = ["gateway", "router", "risk"].map((service, depth) => {
    const spans = Array.from({ length: TRACES }, (_, index) => {
      const isSlow = index % 10 === 0;
      const start = startMillis + index * 500;
      return {
        traceId: (index + 1).toString(16).padStart(32, "0"),
        spanId: String(depth + 1).padStart(16, "0"),
        parentSpanId: depth === 0 ? "" : String(depth).padStart(16, "0"),
        name: service,
        kind: 2,
        startTimeUnixNano: nanos(start + depth),
        endTimeUnixNano: nanos(start + (isSlow ? 1000 : 6) - depth),
        attributes: [
          [attribute("account.tier", isSlow ? "gold" : "basic")],
          [],
          [attribute("risk.model", isSlow ? "monte-carlo" : "linear")],
        ][depth],
      };
    });
    return { resource: resource(service), scopeSpans: [{ spans }] };
  });
  return { resourceSpans };
}

function logs(
  startMillis: number,
  from: object,
  count: number,
  message: (index: number) => string,
) {
  const logRecords = Array.from({ length: count }, (_, index) => ({
    timeUnixNano: nanos(startMillis + index * 1000),
    severityNumber: 17,
    body: { stringValue: message(index) },
  }));
  return { resource: from, scopeLogs: [{ logRecords }] };
}

const attempt = (index: number) => `attempt ${index} of settlement ${index} failed`;

/** Sends 200 seconds of traces and log records, and returns once they can be queried. */
export async function sendTrading(url: string, tenant: string, startMillis: number): Promise<void> {
  await sendJson(`${url}/v1/traces`, tenant, orders(startMillis));
  await sendJson(`${url}/v1/logs`, tenant, {
    resourceLogs: [
      logs(startMillis, resource("risk"), 12, attempt),
      logs(
        startMillis,
        resource("risk"),
        5,
        (index) => `batch ${index} of settlement ${index} was booked`,
      ),
      logs(startMillis, resource("router"), 3, attempt),
      logs(startMillis, resource("router", "testing"), 4, attempt),
    ],
  });
  await sendJson(`${url}/api/heliograph/v1/CorrelationService/FindText`, tenant, { text: "gold" });
}
