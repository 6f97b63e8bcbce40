// @vitest-environment jsdom
import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { marked } from "../api/completeness";
import type { QueryStatisticsJson } from "../api/generated/heliograph/v1/common_pb";
import { readStatistics } from "../api/statistics";
import { BasedOn } from "../app/pageStatus";
import { formatRough, formatShort } from "../time/format";
import { unixNanos } from "../time/units";
import { Figure } from "./Figure";
import { IfComplete, NoResults, Unread } from "./partial";

afterEach(cleanup);

const ESTIMATE = { estimate: {}, covered: { startUnixNano: "75", endUnixNano: "100" } };
const rangeOf = (start: bigint, end: bigint) => ({ start: unixNanos(start), end: unixNanos(end) });

function show(content: React.ReactNode, statistics: QueryStatisticsJson = ESTIMATE) {
  const results = [marked({}, [readStatistics(statistics)])];
  return render(<BasedOn results={results}>{content}</BasedOn>).container;
}

test.each<[string, React.ComponentProps<typeof Figure>]>([
  ["≈ 2,880,000", { value: 2_876_543, interval: [2_836_543, 2_916_543] }],
  ["≈ 2,876,500", { value: 2_876_543, interval: [2_876_000, 2_877_000] }],
  ["≈ 1.1 M", { value: 1_071_000, interval: [900_000, 1_200_000], format: formatShort }],
  ["≈ 36 M", { value: 36_020_000, format: formatShort }],
  ["≈ 100 (3 to 600)", { value: 128, interval: [3, 570], place: "tooltip" }],
  ["at least 3.14 s", { value: 3.14e9, interval: [3.14e9, Infinity], format: formatRough }],
  ["at most 12", { value: 12, interval: [-Infinity, 12] }],
  ["≈ 1,200 (rough)", { value: 1234, interval: [-Infinity, Infinity] }],
  ["≈ 1,200 (rough) (at least 990)", { value: 1234, interval: [987, Infinity], place: "tooltip" }],
  ["1,234", { value: 1234, interval: [1234, 1234] }],
  ["0", { value: 0, range: rangeOf(80n, 90n) }],
  ["?", { value: 0, range: rangeOf(70n, 90n) }],
  ["none in the sample", { value: 0, interval: [0, 370], place: "headline" }],
])("an estimate shows %s", (text, props) => {
  expect(show(<Figure {...props} />).textContent.replace("\u202f", " ")).toBe(text);
});

test("a complete response can have estimates, as sampled facets do", () => {
  expect(show(<Figure value={1234} />, { complete: true, estimate: {} }).textContent).toBe(
    "≈\u202f1,200",
  );
});

test("a chart marks its estimated part, which is not unread", () => {
  const chart = show(<Unread range={rangeOf(0n, 100n)} />);
  const { style, textContent } = chart.querySelector<HTMLElement>("[data-estimated]")!;
  expect([style.left, style.right, textContent]).toEqual(["0%", "25%", "≈ Estimated"]);
  expect(chart.querySelector("[data-unread]")).toBeNull();
});

test("an estimate never says that there is nothing", () => {
  expect(show(<IfComplete>None failed.</IfComplete>).textContent).toBe("None in the sample.");
  expect(show(<NoResults title="No series" />).querySelector("h2")?.textContent).toBe(
    "None in the sample",
  );
});

test("steps that cannot be estimated are pending", () => {
  const pending = { ...ESTIMATE, estimate: { representedItems: "9000" } };
  expect(show(<Unread range={rangeOf(0n, 100n)} />, pending).textContent).toBe("Pending");
  expect(show(<IfComplete>None.</IfComplete>, pending).textContent).toMatch(/data that was read/);
});
