import { expect, test } from "vitest";
import { patternCondition, patternLineFilter } from "./patternQuery";

test("a template becomes an expression that its texts match, and no others", () => {
  expect(patternCondition("GET /orders/<*> took <*> ms (cached)")).toBe(
    "/^GET \\/orders\\/.* took .* ms \\(cached\\)$/",
  );
  expect(new RegExp(patternCondition("a<*>c").slice(1, -1)).test("abc")).toBe(true);
  expect(new RegExp(patternCondition("a<*>c").slice(1, -1)).test("abcd")).toBe(false);
});

test("a template that was cut off says nothing of the end", () =>
  expect(patternCondition("posting <*> to…")).toBe("/^posting .* to/"));

test("a JSON template also matches maps, by their top-level fields", () =>
  expect(patternCondition('{"msg":"order <*>","n":<*>,"in":{"a":"b"}}')).toMatch(
    / OR \(body\.msg:\/\^order \.\*\$\/ body\.n:\* body\.in:\*\)\)$/,
  ));

test("in LogQL it is a string", () =>
  expect(patternLineFilter('say "<*>"')).toBe('|~ "^say \\".*\\"$"'));
