import { expect, test } from "vitest";
import { searchOf } from "./savedSearch";

test("a search is what was asked, not where the reader is", () =>
  expect(searchOf("?q=service:a&from=now-1h&tenant=desk&at=123&open=1~a")).toBe(
    "q=service:a&from=now-1h",
  ));
