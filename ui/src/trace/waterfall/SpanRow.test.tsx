// @vitest-environment jsdom
import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { traceFrom, type ShortRow } from "../testRows";
import { SpanRow } from "./SpanRow";

afterEach(cleanup);

function show(rows: readonly ShortRow[], row: number, isCollapsed = false) {
  render(
    <SpanRow
      trace={traceFrom(rows)}
      row={row}
      rowIndex={row + 1}
      top={0}
      isCollapsed={isCollapsed}
      run={undefined}
      selected={false}
    />,
  );
  return screen.getByRole("row");
}

test("a row exposes its level, position and expanded state", () => {
  const row = show(
    [
      [0, 0, 10],
      [1, 0, 5],
    ],
    0,
  );
  expect([
    row.getAttribute("aria-level"),
    row.getAttribute("aria-rowindex"),
    row.getAttribute("aria-expanded"),
  ]).toEqual(["1", "1", "true"]);
});

test("a leaf is neither open nor closed", () =>
  expect(show([[0, 0, 10]], 0).hasAttribute("aria-expanded")).toBe(false));

test("all that is drawn is said", () => {
  show(
    [
      [0, 0, 10],
      [1, 2, 5, { service: 1, name: 2, flags: 1 }],
      [2, 2, 1],
    ],
    1,
    true,
  );
  expect(screen.getByRole("gridcell").getAttribute("aria-label")).toBe(
    "b x error +1, starts at +2 ns, takes 5 ns, of which 4 ns itself",
  );
});

test("parts that need an explanation have a tooltip", () => {
  show(
    [
      [0, 7, 10],
      [1, 0, 5, { flags: 1 << 8 }],
    ],
    1,
  );
  expect(screen.getByRole("gridcell").title).toContain("clock skew between hosts");
});
