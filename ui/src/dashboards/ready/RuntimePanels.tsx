import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMemo, useState } from "react";
import { listLabelValues } from "../../api/metrics";
import type { SharedSearch } from "../../app/search";
import { useSession } from "../../app/session";
import { Tabs } from "../../controls/Tabs";
import { ALL, escapeRegex, timeVariables } from "../interpolate";
import type { Dashboard } from "../model";
import { PanelGrid } from "../PanelGrid";
import { PanelView } from "../PanelView";
import { writeChosen } from "../useVariables";
import { RUNTIMES } from "./runtimes";
import { dashboardFor } from "./template";
import { useMetricNames } from "./useMetricNames";
import css from "../dashboards.module.css";

const BOX = {
  flex: "1 1 110px",
  minHeight: 0,
  display: "flex",
  flexDirection: "column",
  borderTop: "1px solid var(--line-border)",
} as const;

/** The panels of a service's runtime; nothing where it sends no such metrics. */
export default function RuntimePanels({
  service,
  shared,
}: {
  readonly service: string;
  readonly shared: SharedSearch;
}) {
  const { http, range, key } = useSession();
  // A job is the service's name, behind its namespace if it has one.
  const job = service.startsWith("/")
    ? escapeRegex(service.slice(1))
    : `(.*/)?${escapeRegex(service)}`;
  const selector = `{job=~${JSON.stringify(job)}}`;
  const metrics = useMetricNames({ selector }).data;
  const found = useMemo(
    () =>
      RUNTIMES.flatMap((template) => {
        const dashboard = metrics && dashboardFor(template, metrics);
        return dashboard ? [{ name: template.name, dashboard: withoutJob(dashboard) }] : [];
      }),
    [metrics],
  );
  const jobs = useQuery({
    queryKey: ["jobs", selector, ...key],
    queryFn: ({ signal }) => listLabelValues(http, "job", [selector], range, signal),
    enabled: found.length > 0,
  }).data;
  const chosen = useMemo(
    () => ({ ...timeVariables(range), job: [job], instance: [ALL] }),
    [range, job],
  );
  const [wanted, setWanted] = useState<{ readonly name: string; readonly panel?: number }>();
  const shown = found.find((one) => one.name === wanted?.name) ?? found.at(0);
  if (shown === undefined) {
    return null;
  }
  const { name, dashboard } = shown;
  const whole = wanted?.panel === undefined ? undefined : dashboard.panels.at(wanted.panel);
  return (
    <section style={BOX} aria-label="Runtime">
      <div className={css.toolbar}>
        {found.length === 1 ? (
          <h2 className="strong">{dashboard.title}</h2>
        ) : (
          <Tabs
            label="Runtime"
            tabs={found.map((one) => [one.name, one.dashboard.title])}
            chosen={name}
            choose={(next) => setWanted({ name: next })}
          />
        )}
        <span className="grow" />
        {jobs && (
          <Link
            to="/ready-made/$name"
            params={{ name }}
            search={{ ...shared, "var.job": writeChosen(jobs) }}
            className="accentText"
          >
            Open as a dashboard
          </Link>
        )}
      </div>
      <div className={css.body}>
        {whole ? (
          <div className={css.whole} style={{ minHeight: 200 }}>
            <PanelView
              panel={whole}
              chosen={chosen}
              shared={shared}
              isWhole
              toggleWhole={() => setWanted({ name })}
            />
          </div>
        ) : (
          <PanelGrid
            dashboard={dashboard}
            chosen={chosen}
            shared={shared}
            fillPage={(panel) => setWanted({ name, panel })}
            editing={undefined}
          />
        )}
      </div>
    </section>
  );
}

/** The page has the service's name already, so lines need not. */
function withoutJob(dashboard: Dashboard): Dashboard {
  return {
    ...dashboard,
    panels: dashboard.panels.map((panel) => ({
      ...panel,
      queries: panel.queries.map((one) => ({
        ...one,
        legend: one.legend?.replace("{{job}} ", ""),
      })),
    })),
  };
}
