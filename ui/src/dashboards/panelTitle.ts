import type { Panel, PanelQuery } from "./model";
import { SHOWN_NAMES } from "./names";
import { withoutHints } from "../query/traceql";

/** A panel's title; if it has none, a description of its first query. Text needs no title. */
export function titleOf({ title, show, queries: [query] }: Omit<Panel, "at">): string {
  if (title !== "" || show === "text") {
    return title;
  }
  if (query === undefined || query.text.trim() === "") {
    return SHOWN_NAMES[show];
  }
  const text = query.text.trim();
  if (show === "logs" || show === "traces") {
    return withCondition(SHOWN_NAMES[show], text);
  }
  return (query.language === "promql" ? metricTitle(text) : spanTitle(query)) ?? text;
}

function withCondition(title: string, selector: string): string {
  const condition = selector.replace(/^\{([^{}]*)\}$/, "$1").trim();
  return condition === "" ? title : `${title}: ${condition}`;
}

const SPAN_FUNCTIONS: Readonly<Record<string, string | undefined>> = {
  "rate()": "per second",
  "count_over_time()": "count",
  "histogram_over_time(duration": "duration",
  "histogram_over_time(traceDuration": "duration",
  "quantile_over_time(duration": "duration percentiles",
  "quantile_over_time(traceDuration": "duration percentiles",
};

/** Describes a TraceQL query that ends with one common function. */
function spanTitle({ language, text }: PanelQuery): string | undefined {
  const match = /^(.*?)\s*\|\s*(\w+\((?:\)|\w+))[\d., ]*\)?(?: by ?\(([^()]*)\))?$/s.exec(
    withoutHints(text).trim(),
  );
  const measure = language === "traceql" && match && SPAN_FUNCTIONS[match[2]];
  if (!measure) {
    return undefined;
  }
  // Root spans stand for their traces.
  const spans = match[1].replace(/(?:&& )?span:parentID = nil(?= \}$)/, "");
  const subject = (spans === match[1] ? "Span" : "Trace") + (measure === "per second" ? "s" : "");
  return withCondition(`${subject} ${measure}${match[3] ? ` by ${match[3]}` : ""}`, spans);
}

/** Describes a PromQL query of one metric. A title of anything else could misstate it. */
function metricTitle(text: string): string | undefined {
  const match =
    /^(?:histogram_quantile\(([\d.]+), ?)?(?:sum(?: by ?\(([^()]*)\) ?)?\()?(rate\()?([\w:]+)(\{[^{}]*\})?(?:\[(?:\$?\w+|step\(\))\](?: smoothed)?)?\)*$/.exec(
      text,
    );
  if (!match) {
    return undefined;
  }
  const [, quantile, by, rate, metric, selector = ""] = match;
  const measure = quantile
    ? `p${Number((100 * Number(quantile)).toFixed(3))} of ${metric}`
    : rate && metric.endsWith("_total")
      ? `${metric} per second`
      : metric;
  return withCondition(by ? `${measure} by ${by}` : measure, selector);
}
