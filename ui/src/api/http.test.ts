import { afterEach, expect, test, vi } from "vitest";
import { ApiError, HttpClient } from "./http";

afterEach(() => vi.unstubAllGlobals());

function respondWith(body: string | ReadableStream, init: ResponseInit = {}) {
  const fetched = vi.fn(async (_path: string, _init: RequestInit) => new Response(body, init));
  vi.stubGlobal("fetch", fetched);
  return fetched;
}

test("a stream of lines is cut right wherever the chunks end", async () => {
  const chunks = ['{"a":', '1}\n{"a":2}', "\n\n", '{"a":3}'].map((text) =>
    new TextEncoder().encode(text),
  );
  respondWith(
    new ReadableStream({
      start: (controller) => {
        chunks.forEach((chunk) => controller.enqueue(chunk));
        controller.close();
      },
    }),
  );
  const seen: unknown[] = [];
  for await (const message of new HttpClient("").callStream("LogService/SearchLogs", {})) {
    seen.push(message);
  }
  expect(seen).toEqual([{ a: 1 }, { a: 2 }, { a: 3 }]);
});

test("the tenant goes with every request, the default one is not named", async () => {
  const fetched = respondWith("{}");
  await new HttpClient("desk").getJson("/status");
  expect(new Headers(fetched.mock.calls[0][1].headers).get("x-scope-orgid")).toBe("desk");
  await new HttpClient("").getJson("/status");
  expect(new Headers(fetched.mock.calls[1][1].headers).has("x-scope-orgid")).toBe(false);
});

test("the principal header is encoded as ASCII", async () => {
  const fetched = respondWith("{}");
  await new HttpClient("", "Zoë O'Neil 100 %").getJson("/status");
  expect(new Headers(fetched.mock.calls[0][1].headers).get("x-heliograph-principal")).toBe(
    "Zo%C3%AB O'Neil 100 %25",
  );
});

test("an error carries what the server said about the field", async () => {
  const error = {
    code: 400,
    status: "INVALID_ARGUMENT",
    message: "bad query",
    fieldViolations: [{ field: "query:7", description: "expected a value" }],
  };
  respondWith(JSON.stringify({ error }), { status: 400, headers: { "x-request-id": "r1" } });
  const thrown = await new HttpClient("")
    .call("LogService/GetLogFacets", {})
    .catch((one: unknown) => one);
  expect(thrown).toBeInstanceOf(ApiError);
  expect(thrown).toMatchObject({
    httpStatus: 400,
    message: "bad query",
    requestId: "r1",
    violations: [{ field: "query:7", description: "expected a value" }],
  });
});

test("a non-JSON response still gives an error message", async () => {
  respondWith("<html>", { status: 502, statusText: "Bad Gateway" });
  await expect(new HttpClient("").getJson("/status")).rejects.toThrow("<html>");
});

test("a stream that breaks off says why", async () => {
  respondWith('{"a":1}\n{"error":{"message":"the time is used up"}}\n');
  const seen: unknown[] = [];
  const read = async () => {
    for await (const message of new HttpClient("").callStream("LogService/SearchLogs", {})) {
      seen.push(message);
    }
  };
  await expect(read()).rejects.toThrow("the time is used up");
  expect(seen).toEqual([{ a: 1 }]);
});

test.each([
  [
    403,
    '{"error":{"message":"right: read (expected: write)"}}',
    {},
    "Permission denied: right: read (expected: write).",
  ],
  [403, '{"code":7,"message":"no ingest"}', {}, "Permission denied: no ingest."],
  [
    429,
    '{"error":{"message":"queries: 9."}}',
    { "retry-after": "3" },
    "Limit exceeded: queries: 9. Try again in 3 s.",
  ],
  [429, '{"status":"error","error":"queries: 9"}', {}, "Limit exceeded: queries: 9."],
])("a rejection with %i is a sentence: %s", async (status, body, headers, sentence) => {
  respondWith(body, { status, headers });
  await expect(new HttpClient("").getJson("/status")).rejects.toThrow(
    new ApiError(status, sentence, undefined, []),
  );
});

test("a request that gets no query slot is sent again five times, and no other rejection is", async () => {
  const busy = { "x-heliograph-error-kind": "NO_FREE_SLOT" };
  const http = new HttpClient("");
  const recovering = respondWith('{"a":1}').mockResolvedValueOnce(
    new Response("", { status: 429, headers: busy }),
  );
  expect(await http.call("MetricService/Query", { query: "up" })).toEqual({ a: 1 });
  expect(recovering.mock.calls.map(([, init]) => init.body)).toEqual(
    Array(2).fill('{"query":"up"}'),
  );

  for (const [headers, count] of [
    [busy, 6],
    [{ "x-heliograph-error-kind": "RATE_LIMITED" }, 1],
  ] as const) {
    const fetched = respondWith("busy", { status: 429, headers });
    await expect(http.getJson("/status")).rejects.toThrow("Limit exceeded");
    expect(fetched).toHaveBeenCalledTimes(count);
  }
});

test("a call or stream rejected for a missing session signals a session change; a wrong token does not", async () => {
  const postMessage = vi.fn();
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      postMessage = postMessage;
      close = vi.fn();
    },
  );
  const http = new HttpClient("");
  respondWith("{}", { status: 401 });
  await expect(http.postEmpty("/auth/token")).rejects.toThrow("not logged in");
  await expect(http.getJson("/identity")).rejects.toThrow("not logged in");
  expect(postMessage).toHaveBeenCalledTimes(0);
  await expect(http.getJson("/status")).rejects.toThrow("not logged in");
  expect(postMessage).toHaveBeenCalledTimes(1);
  respondWith('{"error":{"code":401,"message":"ended"}}\n');
  await expect(http.callStream("LogService/TailLogs", {}).next()).rejects.toThrow("not logged in");
  expect(postMessage).toHaveBeenCalledTimes(2);
});
