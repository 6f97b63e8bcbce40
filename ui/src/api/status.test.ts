import { expect, test } from "vitest";
import type { HttpClient } from "./http";
import { getStatus } from "./status";
import { warningOf } from "./statusWarning";

async function warning(json: object) {
  const http = { getJson: () => Promise.resolve(json) } as unknown as HttpClient;
  return warningOf(await getStatus(http));
}

test("the warning names each store that lags, and a log that rejects data", async () => {
  const stores = [{ signal: "traces", lagNanos: "142000000000" }, { signal: "logs" }];
  expect(await warning({ stores: stores.slice(1) })).toBe("");
  expect(await warning({ stores })).toBe("traces 2 min behind");
  expect(await warning({ stores, ingestLog: {} })).toBe("rejecting new data, traces 2 min behind");
});

test("the warning names missing files and a lowered limit once for all servers", async () => {
  const alerts = ["FilesMissing", "FilesMissing", "BackupStale", "LimitLowered"];
  const problems = alerts.map((name) => ({ alert: `Heliograph${name}` }));
  expect(await warning({ problems })).toBe("files missing, limit lowered");
});
