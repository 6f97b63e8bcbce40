import { expect, test } from "vitest";
import { findingQuery, signalText, baselineText } from "./findingText";

test("a baseline range shows its unit once, unless its bounds have different units", () => {
  expect(baselineText({ signal: "errors", usualLow: 0.003, usualHigh: 0.009 })).toBe(
    "0.3 to 0.9 %",
  );
  expect(baselineText({ signal: "duration", usualLow: 0.0008, usualHigh: 0.0012 })).toBe(
    "800 µs to 1.2 ms",
  );
  expect(baselineText({ signal: "traffic", usualLow: 12, usualHigh: 12 })).toBe("about 12/s");
});

test("errors are looked for among failed spans, all else among all", () => {
  expect(
    findingQuery({ service: "order router", operation: "POST /orders", signal: "errors" }),
  ).toBe('service:"order router" name="POST /orders" status:error');
  expect(findingQuery({ service: "ledger", operation: "", signal: "duration" })).toBe(
    "service:ledger",
  );
});

test("tail latency names the bound of a slow call", () => {
  expect(signalText({ signal: "tail_latency", slowSeconds: 0.00025 })).toBe("calls above 250 µs");
  expect(signalText({ signal: "call_errors", slowSeconds: 0 })).toBe("failed calls");
});
