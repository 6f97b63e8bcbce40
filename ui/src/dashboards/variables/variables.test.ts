import { expect, test } from "vitest";
import { resolvedQuery, isWaiting } from "../resolvedQuery";
import { ALL, type Chosen } from "../interpolate";
import type { Panel, Variable } from "../model";
import { dependentsOf, knownOf, withVariable } from "./choice";
import { extract } from "./extract";
import { filtered } from "../../api/filtered";
import { findValues } from "./findValues";
import { interpolateQuery } from "./interpolateQuery";
import { matchersOf } from "./matchers";
import { variableQueryOf } from "./variableQuery";

test.each([
  ["up", "up{F}"],
  ['up{} + a{b="{c}",} + {"d.e"}', 'up{F} + a{F, b="{c}",} + {F, "d.e"}'],
  [
    "sum by (job, up) (rate(a:b[5m:1m] offset 1h)) / sum(c) without (d)",
    "sum by (job, up) (rate(a:b{F}[5m:1m] offset 1h)) / sum(c{F}) without (d)",
  ],
  [
    "a > bool on (b) group_left (c) d or e * ignoring (f) group_right g",
    "a{F} > bool on (b) group_left (c) d{F} or e{F} * ignoring (f) group_right g{F}",
  ],
  [
    'label_replace(a, "b", `c`, \'d\', "e") # f {\nunless 1e3 * Inf + g @ end()',
    'label_replace(a{F}, "b", `c`, \'d\', "e") # f {\nunless 1e3 * Inf + g{F} @ end()',
  ],
  [
    "sum(count) > bool (offset) and topk(3, -on_time)",
    "sum(count{F}) > bool (offset{F}) and topk(3, -on_time{F})",
  ],
  ["vector(1) + time()", "vector(1) + time()"],
])("filters go into each selector of %s", (query, expected) =>
  expect(filtered(query, "promql", ["F"])).toBe(expected),
);

test("of LogQL they go into the selectors of streams alone", () =>
  expect(
    filtered('sum(rate({a="b"} | json | line_format "{{.c}}" [5m]))', "logql", ["F", "G"]),
  ).toBe('sum(rate({F, G, a="b"} | json | line_format "{{.c}}" [5m]))'));

test("a filter from an address is a matcher or nothing", () => {
  const known = knownOf(
    { name: "f", filters: true },
    ['k8s.pod=~"a\\"b"', 'a="b"} or secret{', "c!=d"],
    undefined,
  );
  const chosen = withVariable({}, known, false);
  expect(resolvedQuery({ language: "promql", text: "up" }, {}, chosen).text).toBe(
    'up{"k8s.pod"=~"a\\"b", c!="d"}',
  );
  expect(resolvedQuery({ language: "logql", text: '{a="b"}' }, {}, chosen).text).toBe('{a="b"}');
  expect([matchersOf("{}"), matchersOf('a="\\q"'), matchersOf("a")]).toEqual([
    [],
    undefined,
    undefined,
  ]);
});

test.each([
  [
    'label_values(up{a="b,c"}, k8s.pod)',
    { kind: "values", selector: 'up{a="b,c"}', label: "k8s.pod" },
  ],
  ["label_values({}, job)", { kind: "values", selector: "", label: "job" }],
  ["query_result(topk(5, up))", { kind: "result", expression: "topk(5, up)" }],
  ['up{job="$job"}', { kind: "series", selector: 'up{job="$job"}' }],
  ["SELECT name FROM hosts", undefined],
])("the query %s", (query, expected) => expect(variableQueryOf(query)).toEqual(expected));

test.each([
  ['/job="([^"]+)/', ["a", "c"]],
  ['/="(\\w)"/g', ["a", "b", "c"]],
  ['/(job)="(?<value>\\w)/', ["a", "c"]],
  ["/POD/i", ['up{job="a",pod="b"} 1']],
  ["up", []],
  [".*(c).*", ["c"]],
])("the regex %s", (regex, expected) =>
  expect(extract(regex, ['up{job="a",pod="b"} 1', 'up{job="c"} 1'])).toEqual(expected),
);

const CHAIN: readonly Variable[] = [
  { name: "pod", query: 'label_values(up{node="$node"}, pod)', regex: "/$job-(.*)/" },
  { name: "job", query: "label_values(job)", chosen: ["the author's"] },
  { name: "node", query: 'query_result(up{job="$job"})' },
  { name: "circle", query: "label_values(a{b='$circle'}, c)" },
];

test("a variable is asked with what is chosen of those that it names", async () => {
  const answers: Record<string, string[]> = {
    "label_values(job) ": ["a.b", "c"],
    'query_result(up{job="a.b"}) ': ["n1", "n2"],
    'label_values(up{node="n2"}, pod) /(?:a\\.b)-(.*)/': ["p"],
  };
  const found = await findValues(
    CHAIN,
    { node: ["n2"] },
    {},
    async ({ query, regex = "" }) =>
      answers[`${query} ${regex}`] ?? Promise.reject(new Error(query)),
  );
  expect(found).toEqual({
    job: { values: ["a.b", "c"] },
    node: { values: ["n1", "n2"] },
    pod: { values: ["p"] },
    circle: { values: [], error: "label_values(a{b='$circle'}, c)" },
  });
  expect(dependentsOf(CHAIN, "job")).toEqual(["pod", "node"]);
});

test("a panel waits for the variables that it names, and for no others", () => {
  const chosen = withVariable({}, knownOf(CHAIN[1], undefined, undefined), true);
  const panel = (text: string): Panel => ({
    title: "",
    at: [0, 0, 1, 1],
    show: "lines",
    queries: [{ language: "promql", text }],
  });
  expect([
    isWaiting(panel('up{job="$job"}'), chosen),
    isWaiting(panel("up $constructor"), chosen),
  ]).toEqual([true, false]);
});

test("all is any value of a label, but only those of a list or that a regex has left", () => {
  const all = (more: Partial<Variable>): Chosen =>
    withVariable(
      {},
      knownOf({ name: "v", query: "label_values(job)", several: true, ...more }, undefined, {
        values: ["a", "b"],
      }),
      false,
    );
  expect(
    [
      all({}),
      all({ regex: "/a|b/" }),
      all({ all: ".+" }),
      all({ query: undefined, values: ["a", "b"] }),
    ].map((one) => interpolateQuery("$v ${v:text}", "promql", one)),
  ).toEqual([`${ALL} All`, "(a|b) All", ".+ All", "(a|b) All"]);
});
