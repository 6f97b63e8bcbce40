import type { Level, PanelLanguage, ShownAs } from "./model";

/** Display names of the panel types. */
export const SHOWN_NAMES: Readonly<Record<ShownAs, string>> = {
  lines: "Lines",
  area: "Area",
  stacked: "Stacked area",
  bars: "Bars",
  heatmap: "Heatmap",
  stat: "Stat",
  table: "Table",
  states: "State timeline",
  graph: "Node graph",
  logs: "Log records",
  traces: "Traces",
  alerts: "Alert list",
  text: "Text",
};

export const LANGUAGE_NAMES: Readonly<Record<PanelLanguage, string>> = {
  promql: "PromQL",
  logql: "LogQL",
  traceql: "TraceQL",
  search: "Log search",
};

export const LEVEL_OPTIONS: readonly (readonly [Level, string])[] = [
  ["ok", "OK"],
  ["warn", "Warning"],
  ["error", "Error"],
];
