import type { Panel, PanelLanguage, ShownAs } from "../model";

const SERIES: readonly PanelLanguage[] = ["promql", "logql", "traceql"];

/** The languages that a kind of panel can be asked in, the usual one first. */
export function languagesOf(show: ShownAs): readonly PanelLanguage[] {
  switch (show) {
    case "logs":
      return ["search", "logql"];
    case "traces":
      return ["traceql"];
    case "alerts":
    case "text":
      return [];
    default:
      return SERIES;
  }
}

export function isSeries(show: ShownAs): boolean {
  return languagesOf(show) === SERIES;
}

/** A panel shown in another way. A query that makes no sense there begins anew. */
export function shownAs(panel: Panel, show: ShownAs): Panel {
  const languages = languagesOf(show);
  const [usual] = languages;
  // LogQL gives records or values, and TraceQL traces or values, so that what is right for one is wrong for the other.
  const isKept = isSeries(show) === isSeries(panel.show);
  const queries = panel.queries.filter((one) => isKept && languages.includes(one.language));
  return {
    ...panel,
    show,
    queries: queries.length > 0 || usual === undefined ? queries : [{ language: usual, text: "" }],
  };
}
