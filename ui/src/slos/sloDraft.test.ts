import { expect, test } from "vitest";
import type { SloJson } from "../api/slos";
import { draftOf, missingOf, sloOf, withNamespace } from "./sloDraft";
import { percentText } from "./sloText";

test("a service and a threshold make a latency SLO with defaults", () => {
  const draft = {
    ...draftOf({}),
    indicator: "Latency",
    service: "shop",
    target: "99,5 %",
  } as const;

  expect(missingOf(draftOf({}))).toBe("Choose a service.");
  expect(missingOf({ ...draft, thresholdMillis: "1,024" })).toContain("threshold");
  expect(missingOf(draft)).toBeUndefined();
  expect(missingOf(draft, true)).toContain("Choose the operation");
  expect(sloOf(draft, {}, "")).toMatchObject({
    title: "shop latency",
    targetPercent: 99.5,
    window: { duration: "30d", calendar: false },
    requests: { latencyThresholdNanos: "256000000" },
  });
});

test("editing keeps the fields that the form cannot show", () => {
  const imported: SloJson = {
    title: "Checkout",
    description: "Orders can be placed.",
    ratio: { bad: "a", total: "b" },
    targetPercent: 99.95,
    window: { duration: "1M", calendar: true, timeZone: "UTC", start: "2026-01-01T09:30" },
    slices: { duration: "5m" },
    alerts: [{ burnRate: 10, longWindow: "2h" }],
    labels: { team: "shop,payments" },
  };
  const draft = draftOf(imported);

  expect(sloOf(draft, imported, "")).toMatchObject(imported);
  expect(sloOf({ ...draft, window: "7d" }, imported, "").window).toEqual({
    duration: "7d",
    calendar: false,
    timeZone: "",
  });
});

test("a missed target is never rounded up to the target", () => {
  expect([99.8999996, 99.9, 100, NaN].map(percentText)).toEqual([
    "99.8999 %",
    "99.9 %",
    "100 %",
    "–",
  ]);
});

test("an interval needs no service, and replaces the saved indicator", () => {
  const interval = { from: "end({})", to: "start({})", thresholdNanos: "2500" };
  const draft = { ...draftOf({ interval }), isIncompleteBad: true };

  expect(missingOf({ ...draft, to: " " })).toBe("Enter both points.");
  expect(missingOf(draft)).toBeUndefined();
  const slo = sloOf(draft, { requests: {} }, "");
  expect(slo.interval).toEqual({ ...interval, incompleteIsBad: true });
  expect(slo.requests).toBeUndefined();
});

test("a chosen service is saved with its namespace, which another service does not inherit", () => {
  const namespaces = [{ name: "shop", services: ["api"] }];
  const saved = withNamespace({ service: "api" }, {}, namespaces);
  expect(saved).toEqual({ service: "shop/api", labels: { service_namespace: "shop" } });
  expect(withNamespace({ ...saved, service: "job" }, saved, namespaces)).toEqual({
    service: "job",
    labels: {},
  });
});
