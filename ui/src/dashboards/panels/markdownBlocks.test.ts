import { expect, test } from "vitest";
import { blocksOf, inlinesOf } from "./markdownBlocks";

test("a text of Grafana's comes apart into what it shows", () => {
  expect(
    blocksOf(
      "# Orders\r\nWhat to **do**:\n\n- look\n- call\n1. first\n```\n# no heading\n```\n<b>as it is</b>",
    ),
  ).toEqual([
    { kind: "heading", text: "Orders" },
    { kind: "text", text: "What to **do**:" },
    { kind: "list", isNumbered: false, items: ["look", "call"] },
    { kind: "list", isNumbered: true, items: ["first"] },
    { kind: "code", text: "# no heading" },
    { kind: "text", text: "<b>as it is</b>" },
  ]);
  expect(blocksOf("```\nopen")).toEqual([{ kind: "code", text: "open" }]);
  expect(blocksOf("")).toEqual([]);
});

test("styles and links within a line", () => {
  expect(
    inlinesOf('see **this**, `a*b*c` and [the *page*](https://wiki/x "t") or 2 * 3 * 4'),
  ).toEqual([
    { text: "see " },
    { text: "this", style: "strong" },
    { text: ", " },
    { text: "a*b*c", style: "code" },
    { text: " and " },
    { text: "the *page*", address: "https://wiki/x" },
    { text: " or 2 * 3 * 4" },
  ]);
  expect(inlinesOf("![](javascript:alert(1))")).toEqual([
    { text: "javascript:alert(1)", address: "javascript:alert(1)" },
  ]);
});

test("tables, quotations, rules and underlined headings", () =>
  expect(
    blocksOf("Title\n===\n| a | b\\|c |\n|:--|--:|\n| 1 | 2 |\n\n> one\n> two\n\n---\na | b"),
  ).toEqual([
    { kind: "heading", text: "Title" },
    { kind: "table", head: ["a", "b|c"], rows: [["1", "2"]] },
    { kind: "quote", text: "one\ntwo" },
    { kind: "rule" },
    { kind: "text", text: "a | b" },
  ]));

test("underscores within names are no emphasis", () =>
  expect(inlinesOf("_so_ a_b_c $__range_s \\*")).toEqual([
    { text: "so", style: "emphasis" },
    { text: " a_b_c $__range_s " },
    { text: "*" },
  ]));

test("a list as long as a document can be", () => {
  const [list] = blocksOf("- a\n".repeat(250_000));
  expect(list.kind === "list" && list.items.length).toBe(250_000);
});
