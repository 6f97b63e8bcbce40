import { expect, test } from "vitest";
import { readLogsSearch, readTraceSearch, readTracesSearch } from "./search";

test("what a URL cannot mean is left out", () => {
  expect(readTraceSearch({ span: "zz", view: "fire", z: "5", c: "abc", find: "" })).toEqual({});
  expect(readTracesSearch({ sort: "name", q: "service:a" })).toEqual({ q: "service:a" });
  expect(readLogsSearch({ lang: "sql", view: "list", at: "-1", open: "x~1", q: "a" })).toEqual({
    q: "a",
  });
});

test("a whole trace view is read", () => {
  const search = {
    span: "e5d07a41c93b2f60",
    view: "logs",
    z: "100-2000.5",
    c: "e5d07a41c93b2f60,128fcefa19704462r,s",
    root: "e5d07a41c93b2f60",
    only: "errors,path",
    hide: "redis",
    m: "10-20.5",
    cp: "off",
    top: "e5d07a41c93b2f60.7",
    find: "led",
    from: "now-1h",
    tenant: "desk",
  };
  expect(readTraceSearch(search)).toEqual(search);
});
