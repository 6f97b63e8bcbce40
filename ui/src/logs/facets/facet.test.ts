import { expect, test } from "vitest";
import type { LogFacet } from "../../api/logFacets";
import { facetsOf, streamFacets } from "./facet";

const facet = (
  field: string,
  level: LogFacet["level"],
  values: Record<string, number>,
  distinct = Object.keys(values).length,
): LogFacet => ({
  field,
  level,
  distinct,
  isAtLeast: false,
  records: Object.values(values).reduce((a, b) => a + b, 0),
  values: Object.entries(values).map(([text, count]) => ({ text, type: "str", count })),
});

test("severity and service come first, then records' own fields; what all have in common narrows nothing", () => {
  const found = [
    facet("host.name", "ATTRIBUTE_LEVEL_RESOURCE", { a: 50, b: 50 }),
    facet("os.type", "ATTRIBUTE_LEVEL_RESOURCE", { linux: 100 }),
    facet("logger", "ATTRIBUTE_LEVEL_ITEM", { x: 10, y: 20 }),
    facet("service", undefined, { ledger: 60, kafka: 40 }),
    facet("severity", undefined, { 9: 70, 10: 10, 17: 20 }),
  ];
  const facets = facetsOf(found, "service:(kafka OR gone)");
  expect(facets.map((one) => one.field)).toEqual(["severity", "service", "logger", "host.name"]);
  expect(facets[0].values).toEqual([
    { text: "error", count: 20, isChosen: false },
    { text: "info", count: 80, isChosen: false },
  ]);
  expect(facets[1].values.map((one) => `${one.text} ${one.count} ${one.isChosen}`)).toEqual([
    "ledger 60 false",
    "kafka 40 true",
    "gone 0 true",
  ]);
});

test("labels of streams are counted among the streams that the other labels select", () => {
  const stream = (service_name: string, host: string, lineCount: number) => ({
    labels: { service_name, host },
    lineCount,
    byteCount: 0,
  });
  const facets = streamFacets(
    [stream("ledger", "a", 5), stream("ledger", "b", 3), stream("kafka", "b", 9)],
    '{service_name="ledger"} |= "x"',
  );
  expect(
    facets.map((one) => [one.field, one.values.map((value) => `${value.text} ${value.count}`)]),
  ).toEqual([
    ["service_name", ["kafka 9", "ledger 8"]],
    ["host", ["a 5", "b 3"]],
  ]);
});
