// @vitest-environment jsdom
import { cleanup, fireEvent, render } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { useLongList } from "./useLongList";

afterEach(cleanup);

const RULES = Array.from({ length: 2_000 }, (_, i) => `Rule ${i}`);

function Rules() {
  const { rows, field, footer } = useLongList(RULES, "rules", (one) => [one], 2);
  return (
    <>
      {field}
      {rows.join()};{footer}
    </>
  );
}

test("a long list counts the rows that it omits, and searches them too", () => {
  const { container, getByLabelText } = render(<Rules />);
  expect(container.textContent).toBe("Rule 0,Rule 1;Show more (1,998 left)");
  fireEvent.change(getByLabelText("Find rules"), { target: { value: "1999 rule" } });
  expect(container.textContent).toBe("Rule 1999;");
});
