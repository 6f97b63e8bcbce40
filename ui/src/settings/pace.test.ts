import { expect, test } from "vitest";
import type { IngestEvent } from "../api/status";
import { unixNanos } from "../time/units";
import { paceOf } from "./pace";

const event = (seconds: number, signal: string, accepted: number, rejected = 0) =>
  ({
    received: unixNanos(BigInt(seconds) * 1_000_000_000n),
    signal,
    accepted,
    rejected,
  }) as IngestEvent;

test("a signal's pace is taken over the time of all requests", () => {
  const events = [event(14, "logs", 30), event(12, "traces", 100, 3), event(10, "logs", 10)];
  expect(paceOf(events, "logs")).toEqual({
    itemsPerSecond: 10,
    requestsPerSecond: 0.5,
    rejected: 0,
  });
  expect(paceOf(events, "traces")).toEqual({
    itemsPerSecond: 25,
    requestsPerSecond: 0.25,
    rejected: 3,
  });
});

test("one request has no pace yet", () =>
  expect(paceOf([event(1, "logs", 5)], "logs").itemsPerSecond).toBe(0));
