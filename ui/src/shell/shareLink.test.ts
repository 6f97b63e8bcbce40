import { expect, test } from "vitest";
import { unixNanos } from "../time/units";
import { shareLink } from "./shareLink";

const range = {
  start: unixNanos(1_795_512_600_000_000_000n),
  end: unixNanos(1_795_512_660_000_000_000n),
};
const times = "from=2026-11-24T09:30:00.000000000Z&to=2026-11-24T09:31:00.000000000Z";

test("a shared link has the times on display, whatever the address says", () => {
  expect(shareLink("http://h/traces?q=service:ledger&from=now-5m", range)).toBe(
    `http://h/traces?q=service:ledger&${times}`,
  );
  expect(shareLink("http://h/", range)).toBe(`http://h/?${times}`);
});

test("a trace is the same whenever it is opened", () =>
  expect(shareLink("http://h/trace/ab?span=cd", range)).toBe("http://h/trace/ab?span=cd"));

test("a link names the tenant that its maker began with, since others begin with theirs", () => {
  expect(shareLink("http://h/trace/ab", range, "desk")).toBe("http://h/trace/ab?tenant=desk");
  expect(shareLink("http://h/trace/ab?tenant=lab", range, "desk")).toBe(
    "http://h/trace/ab?tenant=lab",
  );
});
