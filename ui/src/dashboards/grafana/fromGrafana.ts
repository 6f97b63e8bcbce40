import { referencesIn } from "../interpolate";
import {
  DashboardError,
  readDashboard,
  ROWS_MAX,
  type Dashboard,
  type Panel,
  type Variable,
} from "../model";
import { unwrapped } from "./isGrafana";
import { listAt, textAt, valueAt } from "./json";
import { placesOf, tilesOf } from "./layout";
import { SkippedFeatures } from "./SkippedFeatures";
import { panelOf } from "./panels";
import { sourcesOf, type Sources } from "./sources";
import { variableOf } from "./variables";

/** A dashboard converted from Grafana, and the unsupported features that were skipped. */
export interface Imported {
  readonly dashboard: Dashboard;
  readonly leftOut: readonly string[];
}

/** Throws DashboardError. */
export function importGrafana(json: unknown): Imported {
  const grafana = unwrapped(json);
  if (valueAt(grafana, "elements") !== undefined) {
    throw new DashboardError(
      "Grafana's schema V2 is not supported. Import a dashboard that was exported as Classic.",
    );
  }
  const leftOut = new SkippedFeatures();
  const sources = sourcesOf(grafana);
  const panels = panelsOf(grafana, sources, leftOut);
  const variables = variablesOf(grafana, sources, panels, leftOut);
  listAt(grafana, "annotations.list")
    .filter((one) => !valueAt(one, "builtIn"))
    .forEach((one) => leftOut.whole(textAt(one, "name") || "The dashboard", "annotations"));
  listAt(grafana, "links").forEach((one) =>
    leftOut.detail(textAt(one, "title") || "The dashboard", "links"),
  );
  return {
    dashboard: readDashboard({ title: textAt(grafana, "title") || "Imported", variables, panels }),
    leftOut: leftOut.lines(),
  };
}

function panelsOf(grafana: unknown, sources: Sources, leftOut: SkippedFeatures): Panel[] {
  const kept = tilesOf(grafana).flatMap((tile) => {
    const panel = panelOf(tile.json, sources, leftOut);
    return panel ? [{ ...tile, panel }] : [];
  });
  return placesOf(kept).flatMap((at, index) => {
    const { panel } = kept[index];
    if (at[1] + at[3] > ROWS_MAX) {
      leftOut.detail(panel.title || "Untitled panel", `panels below row ${ROWS_MAX} of the grid`);
      return [];
    }
    return [{ ...panel, at }];
  });
}

/** Data sources and export constants become variables only if a string references them. */
function variablesOf(
  grafana: unknown,
  sources: Sources,
  panels: readonly Panel[],
  leftOut: SkippedFeatures,
): Variable[] {
  const inputs = listAt(grafana, "__inputs")
    .filter((one) => textAt(one, "type") === "constant")
    .map((one) => ({ type: "constant", name: textAt(one, "name"), query: textAt(one, "value") }));
  const all = [...inputs, ...listAt(grafana, "templating.list")].flatMap((json) => {
    const variable = variableOf(json, sources, leftOut);
    return variable
      ? [
          {
            variable,
            isOptional: textAt(json, "type") === "datasource" || inputs.some((one) => one === json),
          },
        ]
      : [];
  });
  const named = new Set(referencesIn(JSON.stringify([panels, all])));
  return all
    .filter(({ variable, isOptional }) => !isOptional || named.has(variable.name))
    .map((one) => one.variable);
}
