import { afterEach, expect, test, vi } from "vitest";
import { EnvironmentClient } from "./environment";
import { sharing } from "./sharing";

afterEach(() => vi.unstubAllGlobals());

test("viewers in the same ten seconds send the same request, and steps stay", async () => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", (_: string, { body, headers }: { body: string; headers: Headers }) => {
    sent.push([headers.get("cache-control"), JSON.parse(body)]);
    return Promise.resolve(Response.json({}));
  });
  const http = sharing(new EnvironmentClient("shop", "prod"));
  const range = { startUnixNano: "13000000000", endUnixNano: "73000000000" };
  await http.call("StateService/ListStates", { endUnixNano: "78000000000" });
  await http.call("TraceService/ListServices", { range });
  await http.call("TraceService/ListServices", { range, stepNanos: "1000000000" });

  const widened = { startUnixNano: "10000000000", endUnixNano: "80000000000" };
  expect(sent).toEqual([
    ["max-age=40", { environment: "prod", endUnixNano: "80000000000" }],
    ["max-age=40", { environment: "prod", range: widened }],
    ["max-age=40", { environment: "prod", range, stepNanos: "1000000000" }],
  ]);
});
