import { COLUMNS, type Dashboard, type Panel, type PanelQuery, type Variable } from "../model";
import { aggregated, currentNames } from "./aggregation";
import type { Measure, Spelling } from "./measures";

/** A built-in dashboard with all of its possible charts. */
export interface Template {
  /** In its address. */
  readonly name: string;
  readonly title: string;
  /** The labels offered as variables, with their display names. */
  readonly variables: Readonly<Record<string, string>>;
  readonly charts: readonly Chart[];
}

export interface Chart {
  readonly title: string;
  readonly unit: string;
  /**
   * The labels of its lines, such as `job cpu_mode|state`. A bar separates an attribute's current
   * name from older ones.
   */
  readonly by: string;
  /** If set, each step has only this many lines, those with the highest values. */
  readonly top?: number;
  /** Keyed by legend suffix. */
  readonly measures: Readonly<Record<string, Measure>>;
  /** Whether the dashboard's variables are no labels of its metrics. */
  readonly isUnfiltered?: boolean;
  /** Whether its lines add up services, each of which may use another spelling. */
  readonly isOfAllServices?: boolean;
}

export function chart(
  title: string,
  unit: string,
  by: string,
  measures: Measure | Chart["measures"],
): Chart {
  return {
    title,
    unit,
    by,
    measures: typeof measures === "function" ? { "": measures } : measures,
  };
}

const LINES_MAX = 50;

/**
 * A chart by something that a cluster has thousands of. Its lines are chosen for each step, which
 * leaves gaps. `@ end()` would choose them once, but the result cache cannot extend such a query:
 * a refresh after a minute would read the whole hour of all pods, instead of that minute.
 */
export function topChart(...[title, ...rest]: Parameters<typeof chart>): Chart {
  return { ...chart(`${title} (top ${LINES_MAX})`, ...rest), top: LINES_MAX };
}

const ACROSS = 3;
const HEIGHT = 7;

/** Builds a dashboard from the available metrics; undefined if none of its own metrics exist. */
export function dashboardFor(
  template: Template,
  metrics: ReadonlySet<string>,
): Dashboard | undefined {
  const isThere = ({ needs, unless = "" }: Spelling) =>
    needs.every((one) => metrics.has(one)) && !metrics.has(unless);
  const shown = template.charts
    .map((one) => ({
      chart: one,
      lines: spellingsOf(template, one)
        .map(([end, all]) => [end, all.filter(isThere)] as const)
        .filter(([, all]) => all.length > 0),
    }))
    .filter(({ lines }) => lines.length > 0);
  if (shown.length === 0) {
    return undefined;
  }
  const panels = shown.map(({ chart: one, lines }, index): Panel => {
    const row = Math.floor(index / ACROSS);
    const width = COLUMNS / Math.min(ACROSS, shown.length - row * ACROSS);
    return {
      title: one.title,
      at: [(index % ACROSS) * width, row * HEIGHT, width, HEIGHT],
      show: "lines",
      unit: one.unit,
      queries: lines.map(([end, all]) => queryOf(one, end, all)),
    };
  });
  const filtered = shown
    .filter((one) => !one.chart.isUnfiltered)
    .flatMap(({ lines }) => lines.flatMap(([, all]) => all.flatMap((one) => one.needs)));
  return {
    version: 1,
    title: template.title,
    variables: filtered.length === 0 ? [] : variablesOf(template, [...new Set(filtered)]),
    panels,
  };
}

/** All candidate queries of a chart, keyed by legend suffix. */
export function spellingsOf(
  template: Template,
  { by, measures, isUnfiltered, isOfAllServices }: Chart,
): (readonly [end: string, spellings: Spelling[]])[] {
  const grouping = {
    where: isUnfiltered ? "" : matchers(Object.keys(template.variables)).join(", "),
    by: isOfAllServices ? `job instance ${by}` : by,
  };
  return Object.entries(measures).map(([end, measure]) => [end, measure(grouping)]);
}

function matchers(labels: readonly string[]): string[] {
  return labels.map((one) => `${one}=~"$${one}"`);
}

function queryOf(
  { by, isOfAllServices, top }: Chart,
  end: string,
  spellings: readonly Spelling[],
): PanelQuery {
  const labels = currentNames(by);
  const all = spellings.map((one) => one.text).join(" or ");
  const text = top ? `topk(${top}, ${all})` : all;
  return {
    language: "promql",
    text: isOfAllServices ? aggregated("sum", labels.join(" "), text) : text,
    legend: [...labels.map((one) => `{{${one}}}`), end].join(" ").trim(),
  };
}

/** Each variable's values are filtered by the preceding variables. */
function variablesOf({ variables }: Template, metrics: readonly string[]): Variable[] {
  const labels = Object.keys(variables);
  return labels.map((name, index) => {
    const selector = [`__name__=~"${metrics.join("|")}"`, ...matchers(labels.slice(0, index))].join(
      ", ",
    );
    return {
      name,
      label: variables[name],
      query: `label_values({${selector}}, ${name})`,
      several: true,
    };
  });
}
