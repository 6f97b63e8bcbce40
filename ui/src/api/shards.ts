import type { Cluster } from "./cluster";
import { readClusterStatus, type ShardStatus } from "./generated/readers/admin";

/** One shard of a cluster, as one of its replicas reports it. Sizes are for the current tenant. */
export interface Shard extends Pick<ShardStatus, "number" | "failure" | "writeError"> {
  /** Its replicas and its topic. After a failure, only the last known addresses. */
  readonly cluster: Cluster;
  /** By signal. */
  readonly itemCounts: ReadonlyMap<string, number>;
  readonly sizeBytes: number;
  /** The target with the most series. */
  readonly largestTarget: ShardStatus["largestTargets"][number] | undefined;
}

export function shardOf({ stores, largestTargets, cluster, ...shard }: ShardStatus): Shard {
  return {
    ...shard,
    cluster: cluster ?? readClusterStatus(),
    itemCounts: new Map(stores.map((one) => [one.signal, one.itemCount])),
    sizeBytes: stores.reduce((sum, one) => sum + one.sizeBytes, 0),
    largestTarget: largestTargets.at(0),
  };
}
