import { expect, test } from "vitest";
import { unixNanos } from "../time/units";
import { ALL, interpolate, timeVariables, withLeastInterval } from "./interpolate";

const chosen = { job: ["a.b", "c"], host: ['x"y'], all: [ALL] };

test.each([
  ['up{job=~"$job"}', 'up{job=~"(a\\\\.b|c)"}'],
  ['up{host="${host}"}', 'up{host="x\\"y"}'],
  ['up{job=~"$all"}', 'up{job=~".*"}'],
  ["[[job]] ${job:pipe} ${job:csv} ${host:regex}", '(a\\\\.b|c) a.b|c a.b,c (x"y)'],
  ["$unknown ${other} $constructor price$", "$unknown ${other} $constructor price$"],
])("%s", (text, expected) => expect(interpolate(text, chosen)).toBe(expected));

test("rates look back far enough for exports once a minute", () => {
  const hour = timeVariables({ start: unixNanos(0n), end: unixNanos(3_600_000_000_000n) });
  expect(interpolate("rate(a[$__rate_interval]) by $__interval over $__range", hour)).toBe(
    "rate(a[240s]) by 15s over 3600s",
  );
  expect(interpolate("$__interval_ms ${__range_s} $__range_ms $__to", hour)).toBe(
    "15000 3600 3600000 3600000",
  );
  expect(
    [10, 120].map((least) =>
      interpolate("$__interval $__interval_ms $__rate_interval", withLeastInterval(hour, least)),
    ),
  ).toEqual(["15s 15000 240s", "120s 120000 480s"]);
});
