import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  redirect,
  retainSearchParams,
} from "@tanstack/react-router";
import { BASE_PATH } from "../api/base";
import { identify } from "../app/pasted";
import { NotFound } from "./NotFound";
import {
  readAlertsSearch,
  readAnalyzeSearch,
  readComparedSearch,
  readCompareSearch,
  readDashboardSearch,
  readDashboardsSearch,
  readDependencySearch,
  readErrorsSearch,
  readFileSearch,
  readHostsSearch,
  readIncidentSearch,
  readLatencySearch,
  readLogsSearch,
  readMapSearch,
  readMetricsSearch,
  readProfilesSearch,
  readServiceSearch,
  readServicesSearch,
  readShared,
  readSloSearch,
  readSlosSearch,
  readTraceSearch,
  readTracesSearch,
} from "../app/search";
import { Shell } from "./Shell";

const root = createRootRoute({
  component: Shell,
  validateSearch: readShared,
  search: { middlewares: [retainSearchParams(["env", "ns", "team"])] },
  notFoundComponent: NotFound,
});

const home = createRoute({
  getParentRoute: () => root,
  path: "/",
  component: lazyRouteComponent(() => import("../home/HomePage"), "HomePage"),
});
const changes = createRoute({
  getParentRoute: () => root,
  path: "/changes",
  validateSearch: readComparedSearch,
  component: lazyRouteComponent(() => import("../home/ChangesPage"), "ChangesPage"),
});
const send = createRoute({
  getParentRoute: () => root,
  path: "/send",
  component: lazyRouteComponent(() => import("../home/SendDataPage"), "SendDataPage"),
});
const services = createRoute({
  getParentRoute: () => root,
  path: "/services",
  validateSearch: readServicesSearch,
  component: lazyRouteComponent(() => import("../services/ServicesPage"), "ServicesPage"),
});
const service = createRoute({
  getParentRoute: () => root,
  path: "/services/$service",
  validateSearch: readServiceSearch,
  component: lazyRouteComponent(() => import("../pages/ServicePage"), "ServicePage"),
});
const errors = createRoute({
  getParentRoute: () => root,
  path: "/errors",
  validateSearch: readErrorsSearch,
  component: lazyRouteComponent(() => import("../errors/ErrorsPage"), "ErrorsPage"),
});
const errorGroup = createRoute({
  getParentRoute: () => root,
  path: "/errors/$id",
  component: lazyRouteComponent(() => import("../errors/ErrorGroupPage"), "ErrorGroupPage"),
});
const map = createRoute({
  getParentRoute: () => root,
  path: "/map",
  validateSearch: readMapSearch,
  component: lazyRouteComponent(() => import("../pages/MapPage"), "MapPage"),
});
const dependencies = createRoute({
  getParentRoute: () => root,
  path: "/dependencies",
  component: lazyRouteComponent(
    () => import("../dependencies/DependenciesPage"),
    "DependenciesPage",
  ),
});
/** The name is a parameter, because it can contain slashes and dots. */
const dependency = createRoute({
  getParentRoute: () => root,
  path: "/dependencies/$type",
  validateSearch: readDependencySearch,
  component: lazyRouteComponent(() => import("../dependencies/DependencyPage"), "DependencyPage"),
});
const traces = createRoute({
  getParentRoute: () => root,
  path: "/traces",
  validateSearch: readTracesSearch,
  component: lazyRouteComponent(() => import("../pages/TracesPage"), "TracesPage"),
});
const trace = createRoute({
  getParentRoute: () => root,
  path: "/trace/$traceId",
  validateSearch: readTraceSearch,
  component: lazyRouteComponent(() => import("../trace/TracePage"), "TracePage"),
});
const compare = createRoute({
  getParentRoute: () => root,
  path: "/compare/$traceId",
  validateSearch: readCompareSearch,
  component: lazyRouteComponent(() => import("../trace/compare/ComparePage"), "ComparePage"),
});
const file = createRoute({
  getParentRoute: () => root,
  path: "/file",
  validateSearch: readFileSearch,
  component: lazyRouteComponent(() => import("../trace/file/FilePage"), "FilePage"),
});
const logs = createRoute({
  getParentRoute: () => root,
  path: "/logs",
  validateSearch: readLogsSearch,
  component: lazyRouteComponent(() => import("../pages/LogsPage"), "LogsPage"),
});
const analyze = createRoute({
  getParentRoute: () => root,
  path: "/analyze",
  validateSearch: readAnalyzeSearch,
  component: lazyRouteComponent(() => import("../analysis/AnalyzePage"), "AnalyzePage"),
});
const latency = createRoute({
  getParentRoute: () => root,
  path: "/analyze/latency",
  validateSearch: readLatencySearch,
  component: lazyRouteComponent(() => import("../latency/LatencyPage"), "LatencyPage"),
});
/** Not /metrics, where the server exposes its own metrics. */
const metrics = createRoute({
  getParentRoute: () => root,
  path: "/metrics/explore",
  validateSearch: readMetricsSearch,
  component: lazyRouteComponent(() => import("../pages/MetricsPage"), "MetricsPage"),
});
const profiles = createRoute({
  getParentRoute: () => root,
  path: "/profiles",
  validateSearch: readProfilesSearch,
  component: lazyRouteComponent(() => import("../profiles/ProfilesPage"), "ProfilesPage"),
});
const hosts = createRoute({
  getParentRoute: () => root,
  path: "/hosts",
  validateSearch: readHostsSearch,
  component: lazyRouteComponent(() => import("../hosts/HostsPage"), "HostsPage"),
});
const dashboards = createRoute({
  getParentRoute: () => root,
  path: "/dashboards",
  validateSearch: readDashboardsSearch,
  component: lazyRouteComponent(
    () => import("../dashboards/list/DashboardsPage"),
    "DashboardsPage",
  ),
});
const dashboard = createRoute({
  getParentRoute: () => root,
  path: "/dashboards/$id",
  validateSearch: readDashboardSearch,
  component: lazyRouteComponent(() => import("../dashboards/DashboardPage"), "DashboardPage"),
});
const readyMade = createRoute({
  getParentRoute: () => root,
  path: "/ready-made/$name",
  validateSearch: readDashboardSearch,
  component: lazyRouteComponent(
    () => import("../dashboards/ready/ReadyDashboard"),
    "ReadyDashboard",
  ),
});
const alerts = createRoute({
  getParentRoute: () => root,
  path: "/alerts",
  validateSearch: readAlertsSearch,
  component: lazyRouteComponent(() => import("../pages/AlertsPage"), "AlertsPage"),
});
const incidents = createRoute({
  getParentRoute: () => root,
  path: "/incidents",
  validateSearch: readAlertsSearch,
  component: lazyRouteComponent(() => import("../incidents/IncidentsPage"), "IncidentsPage"),
});
const incident = createRoute({
  getParentRoute: () => root,
  path: "/incidents/$id",
  validateSearch: readIncidentSearch,
  component: lazyRouteComponent(() => import("../incidents/IncidentPage"), "IncidentPage"),
});
const slos = createRoute({
  getParentRoute: () => root,
  path: "/slos",
  validateSearch: readSlosSearch,
  component: lazyRouteComponent(() => import("../slos/SlosPage"), "SlosPage"),
});
const slo = createRoute({
  getParentRoute: () => root,
  path: "/slos/$name",
  validateSearch: readSloSearch,
  component: lazyRouteComponent(() => import("../slos/SloPage"), "SloPage"),
});
const detection = createRoute({
  getParentRoute: () => root,
  path: "/detection",
  component: lazyRouteComponent(() => import("../detection/DetectionPage"), "DetectionPage"),
});
const settings = createRoute({
  getParentRoute: () => root,
  path: "/settings",
  component: lazyRouteComponent(() => import("../settings/SettingsPage"), "SettingsPage"),
});
const settingsSection = createRoute({
  getParentRoute: () => root,
  path: "/settings/$section",
  component: lazyRouteComponent(() => import("../settings/SettingsPage"), "SettingsPage"),
});
const tokens = createRoute({
  getParentRoute: () => root,
  path: "/tokens",
  component: lazyRouteComponent(() => import("../access/TokensPage"), "TokensPage"),
});
const teams = createRoute({
  getParentRoute: () => root,
  path: "/teams",
  component: lazyRouteComponent(() => import("../access/TeamsPage"), "TeamsPage"),
});
const usage = createRoute({
  getParentRoute: () => root,
  path: "/usage",
  component: lazyRouteComponent(() => import("../usage/UsagePage"), "UsagePage"),
});
const retention = createRoute({
  getParentRoute: () => root,
  path: "/retention",
  component: lazyRouteComponent(() => import("../usage/retention/RetentionPage"), "RetentionPage"),
});
/** Opens whatever an ID names, for links written by other programs. */
const go = createRoute({
  getParentRoute: () => root,
  path: "/go/$id",
  beforeLoad: ({ params }) => {
    const pasted = identify(params.id);
    if (pasted?.kind === "trace") {
      throw redirect({
        to: "/trace/$traceId",
        params: { traceId: pasted.traceId },
        search: { span: pasted.spanId },
      });
    }
    throw redirect({ to: "/traces", search: pasted ? { q: `span_id:${pasted.spanId}` } : {} });
  },
});

// A visit that bypasses the proxy may lack the base path.
if (!`${location.pathname}/`.startsWith(`${BASE_PATH}/`)) {
  history.replaceState(null, "", BASE_PATH + location.pathname + location.search + location.hash);
}

/** The URL is the view: every value in it is plain text. */
export const router = createRouter({
  basepath: BASE_PATH || "/",
  routeTree: root.addChildren([
    home,
    changes,
    send,
    services,
    errors,
    errorGroup,
    traces,
    trace,
    compare,
    file,
    logs,
    analyze,
    latency,
    go,
    service,
    map,
    dependencies,
    dependency,
    metrics,
    profiles,
    hosts,
    dashboards,
    dashboard,
    readyMade,
    alerts,
    incidents,
    incident,
    slos,
    slo,
    detection,
    tokens,
    teams,
    usage,
    retention,
    settings,
    settingsSection,
  ]),
  parseSearch: (text) => Object.fromEntries(new URLSearchParams(text)),
  stringifySearch: (search) => {
    const present = Object.entries(search).filter(
      ([, value]) => typeof value === "string" && value !== "",
    );
    const text = new URLSearchParams(present as [string, string][]).toString();
    return text === ""
      ? ""
      : `?${text.replace(/%3A/g, ":").replace(/%2C/g, ",").replace(/%2F/g, "/")}`;
  },
  defaultPreload: "intent",
  scrollRestoration: false,
});

declare module "@tanstack/react-router" {
  interface Register {
    router: typeof router;
  }
}

const PRELOAD_DELAY_MILLIS = 2_000;

/**
 * Preloads the code of all pages in sequence, so that navigation is instant. A browser is also idle while it waits for
 * a response, but 200 files would then compete with the open page for the connections and the CPU.
 */
export function loadPagesWhenIdle(isQuerying: () => boolean): void {
  const routes = Object.values(router.routesById);
  // Browsers without it load a page when the pointer comes to its link.
  const whenIdle = () => window.requestIdleCallback?.(() => void loadNext());
  const loadNext = async () => {
    if (isQuerying()) {
      setTimeout(whenIdle, PRELOAD_DELAY_MILLIS);
      return;
    }
    const route = routes.shift();
    if (route) {
      // If a page's code fails to load, the error is shown when the user opens that page.
      await router.loadRouteChunk(route)?.catch(() => undefined);
      whenIdle();
    }
  };
  setTimeout(whenIdle, PRELOAD_DELAY_MILLIS);
}
