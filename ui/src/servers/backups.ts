import type { Cluster } from "../api/cluster";
import { nanosBetween } from "../time/units";
import { isHeard } from "./health";

/** A shard's backups, combined from its running replicas. An age is undefined without a backup. */
export interface ShardBackup {
  readonly snapshotAgeNanos: number | undefined;
  readonly logAgeNanos: number | undefined;
  /** The names of the replicas that have object store errors. */
  readonly failing: readonly string[];
}

/** Undefined if no running replica reports an object store. */
export function backupOf({ servers }: Cluster): ShardBackup | undefined {
  const reports = servers.flatMap((server) =>
    server.backup && isHeard(server) ? [{ ...server, ...server.backup }] : [],
  );
  // Each age uses one server's clock.
  const newest = (time: "snapshot" | "log") => {
    const ages = reports
      .filter((one) => one[time] > 0n)
      .map((one) => nanosBetween(one[time], one.heard));
    return ages.length > 0 ? Math.min(...ages) : undefined;
  };
  return reports.length === 0
    ? undefined
    : {
        snapshotAgeNanos: newest("snapshot"),
        logAgeNanos: newest("log"),
        failing: reports.filter((one) => one.errors.length > 0).map((one) => one.name),
      };
}
