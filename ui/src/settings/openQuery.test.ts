import { expect, test } from "vitest";
import { openQueryOf } from "./openQuery";

const format = (time: bigint) => `t${time}`;

test("a slow query leads to the page of its language, with its range", () => {
  expect(
    openQueryOf(
      {
        method: "MetricService/Query",
        request: '{"query":"up","startUnixNano":"5","endUnixNano":"9"}',
      },
      format,
    ),
  ).toEqual({ to: "/metrics/explore", text: "up", search: { expr: "up", from: "t5", to: "t9" } });
  expect(
    openQueryOf(
      {
        method: "LogService/QueryLogs",
        request: '{"query":"{a=\\"b\\"}","range":{"startUnixNano":"5"}}',
      },
      format,
    )?.search,
  ).toEqual({ q: '{a="b"}', lang: "logql", from: "t5", to: undefined });
});

test.each([
  ["MetricService/Query", '{"query":"up…'],
  ["TraceService/GetTrace", '{"traceId":"a"}'],
  ["LogService/SearchLogs", "{}"],
])("%s %s leads nowhere", (method, request) => {
  expect(openQueryOf({ method, request }, format)).toBeUndefined();
});
