import { describe, expect, test } from "vitest";
import { narrowed, spanset, withoutHints } from "./traceql";
import { makesSeries, tokensOf } from "./traceqlTokens";

const kinds = (text: string) => tokensOf(text).map((token) => [token.kind, token.text]);

describe("tokens", () => {
  test("of a query with everything", () => {
    expect(
      kinds('{ span.http.route = "/a b" && duration>1.5ms } >> {.x!=-2} | rate() // end'),
    ).toEqual([
      ["sign", "{"],
      ["attribute", "span.http.route"],
      ["sign", "="],
      ["string", '"/a b"'],
      ["sign", "&&"],
      ["word", "duration"],
      ["sign", ">"],
      ["number", "1.5ms"],
      ["sign", "}"],
      ["sign", ">>"],
      ["sign", "{"],
      ["attribute", ".x"],
      ["sign", "!="],
      ["sign", "-"],
      ["number", "2"],
      ["sign", "}"],
      ["sign", "|"],
      ["word", "rate"],
      ["sign", "("],
      ["sign", ")"],
    ]);
  });
  test("of one that is being written", () => {
    expect(kinds("{ span.")).toEqual([
      ["sign", "{"],
      ["attribute", "span."],
    ]);
    expect(kinds('{ name = "GET /')).toEqual([
      ["sign", "{"],
      ["word", "name"],
      ["sign", "="],
      ["broken", '"GET /'],
    ]);
  });
  test("names may have quotes in them", () =>
    expect(kinds('span."a b".c = 1')[0]).toEqual(["attribute", 'span."a b".c']));
});

describe("the filter bar's language as TraceQL", () => {
  test.each([
    ["", "{}"],
    ["service:ledger status:error", '{ resource.service.name = "ledger" && status = error }'],
    ["duration:>250us kind:server", "{ duration > 250us && kind = server }"],
    [
      "service:(a or b) x=y",
      '{ (resource.service.name = "a" || resource.service.name = "b") && .x = "y" }',
    ],
    ["http.status=500", '{ .http.status = 500 || .http.status = "500" }'],
    ["exec.px>72.4", "{ number(.exec.px) > 72.4 }"],
    ['exec.px>"72.4"', '{ .exec.px > "72.4" }'],
    ["code!=200", '{ .code != nil && !(.code = 200 || .code = "200") }'],
    ["-a=b", '{ !(.a = "b") }'],
    ["resource.host.name!=h", '{ resource.host.name != "h" }'],
    ["exec.qty:*", "{ .exec.qty != nil }"],
    ["exception.type=E", '{ .exception.type = "E" || event.exception.type = "E" }'],
    ['"a b"="x \\"y\\""', '{ ."a b" = "x \\"y\\"" }'],
    ["a=x b=y or c=z", '{ (.a = "x" && .b = "y") || .c = "z" }'],
  ])("%s", (text, expected) => expect(spanset(text, "short")).toBe(expected));
  test("a word is a parenthesized choice of fields", () =>
    expect(spanset("a.b kind:client", "short").replaceAll(' =~ "(?i).*a\\\\.b.*"', "")).toBe(
      "{ (name || statusMessage || event.exception.type || event.exception.message || span.exception.type || span.exception.message || span.error.type) && kind = client }",
    ));
  test("an attribute of any level, as the filter means it", () =>
    expect(spanset("exception.type=E", "exact")).toBe(
      '{ .exception.type = "E" || event.exception.type = "E" || link.exception.type = "E" || instrumentation.exception.type = "E" }',
    ));
});

describe("a further condition", () => {
  test.each([
    ["", "{ c }"],
    ["{}", "{ c }"],
    ["{ status = error }", "{ status = error && c }"],
    ["{ .a = 1 || .b = 2 }", "{ (.a = 1 || .b = 2) && c }"],
    ["{ .a = 1 } >> { .b = 2 }", "{ .a = 1 } >> { .b = 2 } | { c }"],
    ["{ .a = 1 } | count() > 2 with (x=1)", "{ .a = 1 } | count() > 2 | { c }"],
  ])("%s", (text, expected) => expect(narrowed(text, "c")).toBe(expected));
  test("keeps its own alternatives together", () =>
    expect(narrowed("{ .a = 1 }", "x || y")).toBe("{ .a = 1 && (x || y) }"));
});

test("queries that make series are known by their function", () => {
  expect(
    ["{} | rate()", "{.a=1} | quantile_over_time(duration, .9) by (name)"].every(makesSeries),
  ).toBe(true);
  expect(["{}", '{ name = "| rate()" }', "{} | count() > 2"].some(makesSeries)).toBe(false);
  expect(withoutHints("{} with (a=1)")).toBe("{}");
});

test("a service with a slash is a name, or a namespace and a name", () => {
  const name = "resource.service.name";
  expect(spanset("service:shop/api kind:server", "short")).toContain(
    `(${name} = "shop/api" || (${name} = "api" && resource.service.namespace = "shop"))) && kind = server`,
  );
  expect(spanset("service:/api", "short")).toContain(
    `${name} = "api" && !(resource.service.namespace != nil)`,
  );
  expect(spanset("service:api", "short")).toBe(`{ ${name} = "api" }`);
});
