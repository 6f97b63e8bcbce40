import { afterEach, expect, test, vi } from "vitest";
import { formatIso, formatWall, timeParts } from "./format";
import { resolveTyped } from "./range";
import { unixNanos } from "./units";
import { chooseZone, currentZone, followZone, zoneName } from "./zone";

/** An hour and a half ahead of UTC, wherever the test runs. */
const ahead = () => vi.spyOn(Date.prototype, "getTimezoneOffset").mockReturnValue(-90);

afterEach(() => {
  vi.restoreAllMocks();
  chooseZone("UTC");
});

const time = unixNanos(1_795_512_662_118_204_377n);

test("times are shown in the chosen zone, and written into URLs in UTC", () => {
  ahead();
  expect([formatWall(time), zoneName()]).toEqual(["2026-11-24 09:31:02", "UTC"]);
  const listener = vi.fn();
  const leave = followZone(listener);
  chooseZone("local");
  leave();
  expect(listener).toHaveBeenCalledOnce();
  expect([formatWall(time), zoneName(), currentZone()]).toEqual([
    "2026-11-24 11:01:02",
    "local",
    "local",
  ]);
  expect(timeParts(time)).toMatchObject({ hourMinute: "11:01:", micros: "204" });
  expect(formatIso(time)).toBe("2026-11-24T09:31:02.118204377Z");
});

test("what is typed is a time of the chosen zone, unless it says that it is UTC", () => {
  ahead();
  chooseZone("local");
  const millis = 1_795_512_662_118;
  expect(formatIso(resolveTyped("2026-11-24 11:01", millis)!)).toBe(
    "2026-11-24T09:31:00.000000000Z",
  );
  expect(formatIso(resolveTyped("2026-11-24T09:31:00Z", millis)!)).toBe(
    "2026-11-24T09:31:00.000000000Z",
  );
  expect(formatIso(resolveTyped("now-1m", millis)!)).toBe("2026-11-24T09:30:02.118000000Z");
});
