import { expect, test } from "vitest";
import { ApiError } from "../api/http";
import { problemOf } from "./queryProblem";

const rejection = (description: string) =>
  new ApiError(400, "", undefined, [{ field: "query", description }]);

test("the server's line and column become a place in the text", () => {
  const text = "{ .a = 1 }\n| raet()";
  expect(
    problemOf(
      { language: "traceql", text },
      rejection("2:3: parse error: unexpected 'raet' (expected: a function)"),
    ),
  ).toEqual({ place: { start: 13, end: 13 }, message: "unexpected 'raet' (expected: a function)" });
});

test("a rejection without a place is shown, another failure is not the query's", () => {
  expect(problemOf({ language: "traceql", text: "{}" }, rejection("makes series"))?.message).toBe(
    "makes series",
  );
  expect(problemOf({ language: "traceql", text: "{}" }, new Error("gone"))).toBeUndefined();
});

test("the filter bar's language is checked as it is typed", () =>
  expect(problemOf({ language: "filter", text: "a=x or" }, undefined)).toMatchObject({
    place: { start: 6 },
  }));
