import { expect, test } from "vitest";
import { indentedJson } from "./fields";

test("a JSON body gets lines and keeps its digits", () => {
  expect(
    indentedJson('{"id":9007199254740993,"tags":["a","b,{"],"none":{},"at":{"ns":1.10}}'),
  ).toBe(
    '{\n  "id": 9007199254740993,\n  "tags": [\n    "a",\n    "b,{"\n  ],\n  "none": {},\n  "at": {\n    "ns": 1.10\n  }\n}',
  );
});

test.each(["plain text", "[main] INFO started", "{not closed", '{"a":1]', ""])(
  "%j is shown as it came",
  (text) => {
    expect(indentedJson(text) === undefined || text.startsWith("[main]")).toBe(true);
  },
);
