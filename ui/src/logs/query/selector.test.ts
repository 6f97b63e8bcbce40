import { expect, test } from "vitest";
import { matchedValue, selectorOf, toggleMatcher } from "./selector";

const QUERY = 'sum by (level) (rate({service_name="ledger", path=~"/a}.*"} |= "x" [1m]))';

test("the selector is found inside an expression, braces in its texts included", () => {
  expect(selectorOf(QUERY)).toBe('{service_name="ledger", path=~"/a}.*"}');
  expect(selectorOf("1 + 1")).toBe("");
  expect(matchedValue(QUERY, "service_name")).toBe("ledger");
  expect(matchedValue(QUERY, "path")).toBeUndefined();
});

test("a label's value replaces another, and is taken away again", () => {
  const kafka = toggleMatcher(QUERY, "service_name", "kafka");
  expect(kafka).toBe('sum by (level) (rate({path=~"/a}.*", service_name="kafka"} |= "x" [1m]))');
  expect(toggleMatcher('{service_name="kafka"}', "service_name", "kafka")).toBe(
    '{service_name=~".+"}',
  );
  expect(toggleMatcher("", "host", 'a"b')).toBe('{host="a\\"b"}');
});
