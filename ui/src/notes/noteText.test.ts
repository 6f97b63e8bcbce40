import { expect, test } from "vitest";
import { unixNanos } from "../time/units";
import { chooseZone } from "../time/zone";
import { fieldsOf, readFields, timeText } from "./noteText";

const NOW = 1_700_000_600_000;
const NOTE = {
  text: "deploy",
  service: "",
  start: unixNanos(1_700_000_000_123_456_789n),
  end: undefined,
};
chooseZone("UTC");

test("a time that is not touched keeps its nanoseconds; one that is typed is read", () => {
  const read = readFields({ ...fieldsOf(NOTE), service: " ledger ", end: "now" }, NOTE, NOW);
  expect(read).toEqual({ ...NOTE, service: "ledger", end: 1_700_000_600_000_000_000n });
  expect(timeText(read as typeof NOTE)).toBe("2023-11-14 22:13:20 to 22:23:20");
  expect(readFields(fieldsOf(NOTE), read as typeof NOTE, NOW)).toEqual(NOTE);
});

test.each([
  [{ start: "" }, "From:  (expected: now,"],
  [{ end: "later" }, "To: later (expected: now,"],
  [{ end: "now-1h" }, "To: now-1h (expected: not before 2023-11-14 22:13:20)"],
])("%j is refused", (typed, message) => {
  expect(readFields({ ...fieldsOf(NOTE), ...typed }, NOTE, NOW)).toContain(message);
});
