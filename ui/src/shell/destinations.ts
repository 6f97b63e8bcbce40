import type { NavigateOptions } from "@tanstack/react-router";
import {
  Bell,
  BellOff,
  ChartPie,
  FileUp,
  Send,
  Settings,
  Sigma,
  type LucideIcon,
} from "lucide-react";
import type { AlertsSearch, SharedSearch } from "../app/search";

export interface Named {
  readonly name: string;
  /** Other words that find it. */
  readonly keywords?: string;
}

interface Destination extends Named {
  readonly hint: string;
  readonly icon: LucideIcon;
  readonly link: NavigateOptions;
}

/** The pages and tabs that the search box finds in addition to the rail's pages. */
export function destinations({ ...search }: SharedSearch): Destination[] {
  const alerts = (view?: AlertsSearch["view"]) =>
    ({
      hint: "in Alerts",
      icon: Bell,
      link: { to: "/alerts", search: { ...search, view } },
    }) as const;
  const settings = (section: string) =>
    ({
      hint: "in Settings",
      icon: Settings,
      link: { to: "/settings/$section", params: { section }, search },
    }) as const;
  return [
    { name: "Alert rules", keywords: "monitors thresholds", ...alerts() },
    { name: "Recording rules", ...alerts("rules") },
    { name: "Silences", keywords: "mute maintenance", ...alerts("silences"), icon: BellOff },
    {
      name: "Receivers",
      keywords: "notifications contact points email pagerduty slack teams webhooks",
      ...alerts("receivers"),
    },
    {
      name: "Latency",
      hint: "in Analyze",
      icon: Sigma,
      keywords: "percentiles tail hops intervals tick-to-trade",
      link: { to: "/analyze/latency", search },
    },
    {
      name: "Send data",
      hint: "setup instructions by language",
      icon: Send,
      keywords: "otlp exporter test trace",
      link: { to: "/send", search },
    },
    {
      name: "Detection",
      hint: "anomaly detection status by service",
      icon: Bell,
      keywords: "anomaly anomalies baselines",
      link: { to: "/detection", search },
    },
    {
      name: "Usage",
      hint: "tenant usage and limits",
      icon: ChartPie,
      keywords: "cost limits quotas",
      link: { to: "/usage", search },
    },
    {
      name: "Retention rules",
      hint: "periods by filter, and kept traces",
      icon: ChartPie,
      keywords: "keep sampling thinning",
      link: { to: "/retention", search },
    },
    { name: "Ingest", ...settings("ingest") },
    { name: "Storage and retention", keywords: "disk", ...settings("storage") },
    { name: "Limits", keywords: "cardinality", ...settings("limits") },
    { name: "Slow queries", ...settings("queries") },
    { name: "Profile", ...settings("you") },
    { name: "About", keywords: "version", ...settings("about") },
    {
      name: "Open a trace file",
      hint: "OTLP, Jaeger or Zipkin JSON",
      icon: FileUp,
      keywords: "import upload",
      link: { to: "/file", search },
    },
  ];
}

export function pathOf({ link: { to = "/", params } }: Destination): string {
  return to.replace("$section", (params as { section?: string } | undefined)?.section ?? "");
}

/** The items whose name contains the text, then those with a keyword that starts with it. */
export function matching<T extends Named>(items: readonly T[], text: string): T[] {
  const wanted = text.trim().toLowerCase();
  const byName = items.filter((one) => one.name.toLowerCase().includes(wanted));
  const byKeyword = items.filter((one) => ` ${one.keywords ?? ""}`.includes(` ${wanted}`));
  return [...new Set([...byName, ...byKeyword])];
}
