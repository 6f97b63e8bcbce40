import { expect, test } from "vitest";
import { promqlName, startQuery } from "./startQuery";

const KNOWN = [
  "http_server_request_body_size_bytes",
  "http_server_request_duration_seconds",
  "http_server_request_duration_seconds_bucket",
  "orders_total",
  "up",
  "jvm_memory_used_bytes",
];

test.each([
  ["http.server.request.duration", "http_server_request_duration_seconds"],
  ["http.server.request", undefined],
  ["orders", "orders_total"],
  ["jvm.memory.used", "jvm_memory_used_bytes"],
  ["up", "up"],
])("%s is %s in PromQL", (name, known) => expect(promqlName({ name }, KNOWN)).toBe(known));

test("each kind of metric begins with its own question", () => {
  expect(startQuery({ name: "orders", type: "counter" }, KNOWN)).toBe(
    "sum by (job) (rate(orders_total[5m]))",
  );
  expect(startQuery({ name: "http.server.request.duration", type: "histogram" }, KNOWN)).toBe(
    "sum(rate(http_server_request_duration_seconds[5m]))",
  );
  expect(startQuery({ name: "odd.name", type: "gauge" }, KNOWN)).toBe('{"odd.name"}');
});
