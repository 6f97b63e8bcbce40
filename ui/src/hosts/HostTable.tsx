import { Link } from "@tanstack/react-router";
import { CircleQuestionMark, TriangleAlert } from "lucide-react";
import type { Host } from "../api/hosts";
import type { SharedSearch } from "../app/search";
import { useRowKeys } from "../app/useRowKeys";
import { IfComplete } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import sections from "../controls/sections.module.css";
import { ServiceSquare } from "../controls/text";
import { formatWall } from "../time/format";
import { Spark } from "../traces/Spark";
import { Condition } from "./Condition";
import {
  COLUMNS,
  isHigh,
  sortKeyOf,
  uncertaintyText,
  unitOf,
  usageText,
  type Column,
} from "./measures";
import css from "./hosts.module.css";

/** A longer list of services is cut to one line. */
const ALL_SERVICES_MAX = 6;
const SERVICES_SHOWN = 2;

interface HostTableProps {
  readonly hosts: readonly Host[];
  readonly arePods: boolean;
  readonly shared: SharedSearch;
  /** The time at which a row opens, in Unix nanoseconds. */
  readonly at?: string | undefined;
  /** Absent if the order is fixed. */
  readonly sorting?: { readonly key: string; readonly choose: (key: string) => void };
}

/** Hosts or pods with their usage and services. */
export function HostTable({ hosts, arePods, shared, at, sorting }: HostTableProps) {
  const columns = COLUMNS.filter((one) => !arePods || !one.title.startsWith("Disk "));
  const hasConditions = hosts.some((host) => host.condition);
  useRowKeys();
  const head = (title: string, key: string) => (
    <th
      key={key}
      scope="col"
      aria-sort={sorting?.key !== key ? undefined : key === "name" ? "ascending" : "descending"}
    >
      {sorting ? (
        <button type="button" onClick={() => sorting.choose(key)}>
          {title}
        </button>
      ) : (
        title
      )}
    </th>
  );
  return (
    <table className={`${sections.table} ${css.table}`} aria-label={arePods ? "Pods" : "Hosts"}>
      <thead>
        <tr>
          {head(arePods ? "Pod" : "Host", "name")}
          {hasConditions && (
            <th scope="col" className={sections.address}>
              Status
            </th>
          )}
          {hasConditions && arePods && <th scope="col">Restarts</th>}
          {columns.map((column) => head(column.title, sortKeyOf(column, arePods)))}
          {arePods && (
            <th scope="col" className={sections.address}>
              Node
            </th>
          )}
          <th scope="col" className={sections.address}>
            Services
          </th>
        </tr>
      </thead>
      <tbody>
        {hosts.map((host) => (
          <tr key={keyOf(host)}>
            <th scope="row">
              <Link to="/hosts" search={{ ...shared, ...searchOf(host), at }} data-row>
                {plainText(host.name)}
              </Link>{" "}
              <small className="text3">{plainText(placeOf(host))}</small>
            </th>
            {hasConditions && (
              <td className={sections.address}>
                <Condition condition={host.condition} />
              </td>
            )}
            {hasConditions && arePods && <td>{host.restartCount}</td>}
            {Object.keys(host.usage).length === 0 ? (
              <td colSpan={columns.length} className={`${sections.address} text3`}>
                <IfComplete>
                  {host.lastSeen
                    ? `No data since ${formatWall(host.lastSeen)}`
                    : host.condition
                      ? "No usage metrics"
                      : "No metrics"}
                </IfComplete>
              </td>
            ) : (
              columns.map((column) => (
                <td key={column.title}>
                  <UsageTrend host={host} column={column} />
                  <Usage host={host} column={column} />
                </td>
              ))
            )}
            {arePods && (
              <td className={sections.address}>
                {host.node && (
                  <Link
                    to="/hosts"
                    search={{ ...shared, name: host.node, cluster: host.cluster, at }}
                  >
                    {plainText(host.node)}
                  </Link>
                )}
              </td>
            )}
            <td className={sections.address}>
              <ServiceLinks
                services={
                  host.services.length > ALL_SERVICES_MAX
                    ? host.services.slice(0, SERVICES_SHOWN)
                    : host.services
                }
                shared={shared}
              >
                {host.services.length > ALL_SERVICES_MAX && (
                  <Link to="/hosts" search={{ ...shared, ...searchOf(host), at }} className="text3">
                    {host.services.length - SERVICES_SHOWN} more
                  </Link>
                )}
              </ServiceLinks>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function keyOf({ cluster, node, namespace, name }: Host): string {
  return [cluster, node, namespace, name].join("/");
}

/** The URL parameters that open a host or pod. */
export function searchOf({ pod, cluster, node, namespace, name }: Host) {
  return { view: pod ? ("pods" as const) : undefined, cluster, node, namespace, name };
}

/** The cluster and the namespace, as far as they are known. */
export function placeOf({ cluster, namespace }: Pick<Host, "cluster" | "namespace">): string {
  return [cluster, namespace].filter(Boolean).join(" / ");
}

/** The utilization on a scale up to 100 %, or else the amount. */
function UsageTrend({ host, column }: { readonly host: Host; readonly column: Column }) {
  const trend = host.trends.find(
    (one) => one.measure === column.measures.findLast((key) => key in host.usage),
  );
  return (
    trend && (
      <Spark
        values={trend.values}
        width={64}
        scaleMin={unitOf(trend.measure) === "ratio" ? 1 : 0}
        tone={isHigh(host, column) ? "warn" : "text-3"}
      />
    )
  );
}

export function Usage({ host, column }: { readonly host: Host; readonly column: Column }) {
  const { ofRead } = useFigures();
  const text = ofRead(usageText(host, column));
  const uncertainty = plainText(uncertaintyText(host, column));
  if (uncertainty !== "") {
    return (
      <span className={css.high} title={uncertainty}>
        <CircleQuestionMark size={12} role="img" aria-label="uncertain" />
        {text}
      </span>
    );
  }
  return isHigh(host, column) ? (
    <span className={`${css.high} warnText`}>
      <TriangleAlert size={12} role="img" aria-label="high" />
      {text}
    </span>
  ) : (
    text
  );
}

export function ServiceLinks({
  services,
  shared,
  children,
}: {
  readonly children?: React.ReactNode;
  readonly services: readonly string[];
  readonly shared: SharedSearch;
}) {
  return (
    <span className={css.services}>
      {services.map((service) => (
        <Link key={service} to="/services/$service" params={{ service }} search={shared}>
          <ServiceSquare service={service} /> {plainText(service)}
        </Link>
      ))}
      {children}
    </span>
  );
}
