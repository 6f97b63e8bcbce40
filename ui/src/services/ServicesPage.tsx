import { Link, useNavigate, useSearch } from "@tanstack/react-router";
import { lazy, useMemo, useState } from "react";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type ServicesSearch } from "../app/search";
import { useSession } from "../app/session";
import { Suspense } from "../app/Suspense";
import { useLasting } from "../app/useLasting";
import { SERVICE_PERCENTILE_ERROR } from "../controls/Accuracy";
import { Input, Segments } from "../controls/fields";
import { NoResults } from "../controls/partial";
import { useFigures } from "../controls/useFigures";
import { useHealth } from "./useHealth";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, StaleStrip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { SkeletonRows } from "../traces/SkeletonRows";
import { nodeLink } from "./callQuery";
import { baselineName } from "./comparison";
import { ComparisonPicker } from "./ComparisonPicker";
import { DeployLane } from "./DeployLane";
import { around } from "./graph";
import { HealthErrorStrip } from "./HealthNote";
import { ROOMY } from "./mapVariant";
import { ServiceMap } from "./ServiceMap";
import { ALL_ROWS_MAX, ServiceTable } from "./ServiceTable";
import { useServiceGraph } from "./useServiceGraph";
import { useServiceRows } from "./useServices";
import { useVersions } from "./useVersions";
import { Unfiltered } from "../app/Restricted";
import { nearest } from "./mapViews";
import { Button } from "../controls/Button";
import { useCauses } from "./useCauses";
import { useServiceGroups } from "../app/useServiceGroups";
import css from "./services.module.css";

const CallDetail = lazy(async () => ({ default: (await import("./CallDetail")).CallDetail }));
const DroppingServices = lazy(() => import("./DroppingServices"));
const EmptyResult = lazy(async () => ({
  default: (await import("../traces/EmptyResult")).EmptyResult,
}));

const KEYS = [
  { keys: ["j", "k"], does: "move" },
  { keys: ["Enter"], does: "open service" },
  { keys: ["/"], does: "filter" },
  { keys: ["?"], does: "all" },
];
const NOTHING = { text: "", language: "filter" } as const;
const NO_DEPLOYS: readonly [] = [];

/** All services by their current state, and the map around one of them. */
export function ServicesPage() {
  const { formatCount } = useFigures();
  const search = useSearch({ from: "/services" });
  const navigate = useNavigate({ from: "/services" });
  const { range } = useSession();
  const [isCompared, setCompared] = useState(search.cmp !== undefined);
  const result = useServiceRows(search.cmp, isCompared);
  const data = useLasting(JSON.stringify([search.cmp, search.tenant]), result.data);
  // The map pane shares this query.
  const health = useHealth("services", "", true);
  const isLoaded = data !== undefined && (health.data !== undefined || health.error !== null);
  const deploys = useVersions().data?.deploys ?? NO_DEPLOYS;
  const [filter, setFilter] = useState("");
  const shared = useMemo(
    () => keepShared({ from: search.from, to: search.to, tenant: search.tenant }),
    [search.from, search.to, search.tenant],
  );
  const rows =
    data?.rows.filter((one) => one.name.toLowerCase().includes(filter.trim().toLowerCase())) ?? [];
  const seconds = Number(range.end - range.start) / 1e9;
  // The default is the most urgent service.
  const names = isLoaded ? data.rows.map((one) => one.name) : [];
  const causes = useCauses().filter(() => names.length > ALL_ROWS_MAX);
  const focus =
    search.svc ??
    [...causes, ...(health.data?.keys() ?? [])].find((one) => names.includes(one)) ??
    names.at(0);
  const go = (change: Partial<ServicesSearch>) =>
    void navigate({
      search: (before) => ({ ...before, ...change }),
      replace: search.svc !== undefined,
    });
  if (data && data.rows.length === 0) {
    return (
      <>
        <h1 className="hidden">Services</h1>
        <Suspense>
          <EmptyResult query={NOTHING} change={() => undefined} />
        </Suspense>
        <StatusBar keys={KEYS} />
      </>
    );
  }
  return (
    <>
      <LoadingBar on={result.isFetching || health.isFetching} />
      <HealthErrorStrip results={[health]} />
      <Suspense>
        <DroppingServices shared={shared} />
      </Suspense>
      {result.error && data && <StaleStrip query={result} />}
      <div className={css.page}>
        <section className={css.table}>
          <header className={css.head}>
            <h1>Services</h1>
            <span className="text3">{data ? formatCount(rows.length) : ""}</span>
            <span className="grow" />
            <Input
              value={filter}
              change={setFilter}
              placeholder="Filter by name"
              aria-label="Filter by name"
              data-query
            />
            {data && !data.changes ? (
              <Button onClick={() => setCompared(true)}>Compare with a baseline</Button>
            ) : (
              <ComparisonPicker chosen={search.cmp} />
            )}
          </header>
          {deploys.length > 0 && <DeployLane deploys={deploys} shared={shared} />}
          {result.error && !data ? (
            <Failure what="The services could not be listed" query={result} />
          ) : isLoaded ? (
            <BasedOn results={[data, health.data]}>
              <ServiceTable
                rows={rows}
                health={health.data}
                seconds={seconds}
                deploys={deploys}
                chosen={focus}
                choose={(svc) => go({ svc, call: undefined })}
                shared={shared}
              />
            </BasedOn>
          ) : (
            <SkeletonRows />
          )}
        </section>
        {focus !== undefined && (
          <Unfiltered>
            <MapPane focus={focus} search={search} go={go} />
          </Unfiltered>
        )}
      </div>
      <StatusBar percentileError={SERVICE_PERCENTILE_ERROR} keys={KEYS}>
        {data && (
          <span>
            Figures: the time range
            {data.changes && `, against ${baselineName(range, search.cmp, data.changes)}`}. Abnormal
            services: now
          </span>
        )}
      </StatusBar>
    </>
  );
}

interface MapPaneProps {
  readonly focus: string;
  readonly search: ServicesSearch;
  readonly go: (change: Partial<ServicesSearch>) => void;
}

/** A larger neighbourhood is cut to some callers and as many callees. */
const ALL_NODES_MAX = 40;
const SIDE_NODES = 12;
const DEPTHS = [[undefined, "1"], "2", "3"] as const;

function MapPane({ focus, search, go }: MapPaneProps) {
  const { range } = useSession();
  const navigate = useNavigate();
  // A small graph is loaded once for all rows.
  const services = useServiceGroups().data?.services;
  const isOne =
    services && services.length > ALL_ROWS_MAX && !search.depth && services.includes(focus);
  const result = useServiceGraph(isOne ? focus : undefined);
  const shared = keepShared(search);
  const seconds = Number(range.end - range.start) / 1e9;
  const whole = result.data?.graph;
  const all = useMemo(
    () => whole && around(whole, focus, Number(search.depth ?? 1)),
    [whole, focus, search.depth],
  );
  const graph = useMemo(
    () => all && (all.nodes.size > ALL_NODES_MAX ? nearest(all, focus, SIDE_NODES) : all),
    [all, focus],
  );
  const omitted = (all?.nodes.size ?? 0) - (graph?.nodes.size ?? 0);
  const node = whole?.nodes.get(focus);
  const chosen = graph?.edges.find(
    (edge) =>
      (edge.from === focus ? `>${edge.to}` : edge.to === focus ? `<${edge.from}` : "") ===
      search.call,
  );
  const [from, to] = [
    chosen && graph?.nodes.get(chosen.from),
    chosen && graph?.nodes.get(chosen.to),
  ];
  return (
    <section className={css.pane} aria-label="Map">
      <header className={css.head}>
        <h2>
          Calls around{" "}
          {node && node.type !== "service" ? (
            <Link {...nodeLink(node, shared)} className="accentText">
              {plainText(node.name)}
            </Link>
          ) : (
            <Link
              to="/services/$service"
              params={{ service: focus }}
              search={{ ...shared, cmp: search.cmp }}
              className="accentText"
            >
              {plainText(focus)}
            </Link>
          )}
        </h2>
        <span className="grow" />
        <span className="text3">Depth</span>
        <Segments
          label="Depth"
          options={DEPTHS}
          value={search.depth}
          change={(depth) => go({ depth })}
        />
        <Link to="/map" search={shared} className="accentText">
          Full map
        </Link>
      </header>
      {result.error && !whole ? (
        <Failure what="Could not load the service map" query={result} />
      ) : graph && graph.edges.length === 0 ? (
        <NoResults title="No calls from or to this service">
          <p>
            A call appears when spans from both sides arrive, or when a client span names its peer.
          </p>
        </NoResults>
      ) : (
        graph && (
          <BasedOn results={[result.data]}>
            <ServiceMap
              key={focus}
              graph={graph}
              variant={ROOMY}
              legend={
                omitted > 0 && (
                  <Link
                    to="/map"
                    search={{ ...shared, around: focus, depth: search.depth }}
                    className="accentText grow"
                  >
                    {omitted} more on the map
                  </Link>
                )
              }
              seconds={seconds}
              focus={focus}
              chosen={chosen}
              open={(one) =>
                one.id === focus
                  ? void navigate(nodeLink(one, shared))
                  : go({ svc: one.id, call: undefined })
              }
              choose={(edge) =>
                (edge.from === focus || edge.to === focus) &&
                go({ call: edge.from === focus ? `>${edge.to}` : `<${edge.from}` })
              }
            />
          </BasedOn>
        )
      )}
      {chosen && from && to && (
        <Suspense>
          <CallDetail edge={chosen} from={from} to={to} seconds={seconds} shared={shared} />
        </Suspense>
      )}
    </section>
  );
}
