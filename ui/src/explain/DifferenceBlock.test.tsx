// @vitest-environment jsdom
import { cleanup, render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { afterEach, expect, test, vi } from "vitest";
import type { Difference } from "./difference";
import { DifferenceBlock } from "./DifferenceBlock";

afterEach(cleanup);

const MARKUP = "<img src=x onerror=alert(1)>";
const difference: Difference = {
  field: { key: MARKUP, level: "ATTRIBUTE_LEVEL_ITEM" },
  service: "ledger",
  operations: [],
  score: 0.72,
  presence: { selection: 1, rest: 0.5 },
  values: [
    {
      value: { kind: "value", type: "str", text: MARKUP },
      text: MARKUP,
      selection: 0.974,
      rest: 0.0002,
    },
  ],
};

test("a value shows its shares in both sets and is filtered for with a click, or out", async () => {
  const choose = vi.fn();
  render(<DifferenceBlock rank={1} difference={difference} choose={choose} />);
  const value = screen.getByRole("button", { name: /97 % *0.02 %/ });
  await userEvent.click(value);
  expect(choose).toHaveBeenLastCalledWith(
    expect.objectContaining({ service: "ledger", negated: false }),
  );
  await userEvent.click(screen.getByRole("button", { name: /Filter out/ }));
  expect(choose).toHaveBeenLastCalledWith(expect.objectContaining({ negated: true }));
});

test("keys and values are text, whatever they say", () => {
  render(<DifferenceBlock rank={1} difference={difference} choose={vi.fn()} />);
  expect(screen.getAllByText(MARKUP)).toHaveLength(2);
  expect(document.querySelector("img")).toBeNull();
});
