import type { Host } from "../api/hosts";
import { formatWall } from "../time/format";
import { COLUMNS, isHigh, usageText, type Column } from "./measures";

/** A host on the host map. */
export interface HostTile {
  readonly host: Host;
  /** From 0 to 1; undefined if the host does not report the measure. */
  readonly share: number | undefined;
  /** Why the host is unusual; empty if it is not. */
  readonly problem: string;
  readonly text: string;
}

/** The columns that have a utilization. */
export const MAP_COLUMNS = COLUMNS.filter(({ measures }) => measures.length > 1);

/** A utilization this far above the median host's is unusual: 65 % if the median is 25 %. */
const ABOVE_MEDIAN = 0.4;

/**
 * Shades hosts by a column's utilization. If no host has one, the largest amount counts as full.
 * A problem in any column makes a host unusual.
 *
 * @param origins the names of the hosts in which ongoing incidents started
 */
export function tilesOf(
  hosts: readonly Host[],
  column: Column,
  origins: readonly string[],
): HostTile[] {
  const valuesOf = (measure: string) =>
    hosts.flatMap(({ usage }) => usage[measure] ?? []).sort((a, b) => a - b);
  const limits = MAP_COLUMNS.map(({ measures }) => {
    const values = valuesOf(measures[1]);
    return values[values.length >> 1] + ABOVE_MEDIAN;
  });
  const [amount, utilization] = column.measures;
  const [measure, full] =
    valuesOf(utilization).length > 0 ? [utilization, 1] : [amount, valuesOf(amount).at(-1) || 1];
  return hosts.map((host) => {
    const describe = (one: Column) => `${one.title} ${usageText(host, one) || "unknown"}`;
    const problem = [
      origins.includes(host.name) && "cause of an incident",
      host.condition?.abnormal && host.condition.label.toLowerCase(),
      Object.keys(host.usage).length === 0 &&
        host.lastSeen > 0n &&
        `no data since ${formatWall(host.lastSeen)}`,
      ...MAP_COLUMNS.filter(
        (one, index) => isHigh(host, one) || (host.usage[one.measures[1]] ?? 0) >= limits[index],
      ).map(describe),
    ]
      .filter(Boolean)
      .join(", ");
    const value = host.usage[measure];
    return {
      host,
      share: value === undefined ? undefined : Math.min(1, value / full),
      problem,
      text: `${host.name}: ${problem || describe(column)}`,
    };
  });
}
