import { expect, test } from "vitest";
import { fixMessages } from "./fixMessages";
import { tagName, valueName } from "./fixNames";

const FIELDS = ["8=FIX.4.4", "9=40", "35=8", '58=no "a|b" here', "10=007"];
const read = (text: string) =>
  fixMessages(text).map((fields) => fields.map(({ tag, value }) => `${tag}=${value}`));

test.each(["\u0001", "|", " | ", "^A", "#001", "\\x01", "\\u0001", "<SOH>", ";"])(
  "reads the separator %j, also in nested JSON",
  (separator) => {
    const line = `[main] in (${FIELDS.join(separator)}${separator}) 5=x`;
    const json = JSON.stringify({ message: line });
    for (const text of [
      line,
      json,
      JSON.stringify({ log: json }),
      json.replaceAll("=", "\\u003d"),
    ]) {
      expect(read(text)).toEqual([FIELDS]);
    }
  },
);

test("reads several and truncated messages, but no session ID", () => {
  expect(read("FIX.4.4:A->B 8=FIX.4.2|35=0|8=FIXT.1.1|35=D|1")).toEqual([
    ["8=FIX.4.2", "35=0"],
    ["8=FIXT.1.1", "35=D"],
  ]);
});

test("reads truncated JSON with many escaped quotes", () => {
  const json = `{"m":"${'\\"'.repeat(50_000)} 8=FIX.4.4|58=a\\/b|`;
  expect(read(json)).toEqual([["8=FIX.4.4", "58=a/b"]]);
});

test("names standard tags and values only", () => {
  expect([11, 151, 554, 9000].map(tagName)).toEqual([
    "ClOrdID",
    "LeavesQty",
    "Password",
    undefined,
  ]);
  expect(["8", "D", "U1"].map((value) => valueName({ tag: 35, value }))).toEqual([
    "ExecutionReport",
    "NewOrderSingle",
    undefined,
  ]);
});
