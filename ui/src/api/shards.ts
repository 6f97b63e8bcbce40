import { readCluster, type Cluster } from "./cluster";
import type { ShardStatusJson } from "./generated/heliograph/v1/admin_pb";
import { readCount, readText } from "./wire";

/** One shard of a cluster, as one of its replicas reports it. Sizes are for the current tenant. */
export interface Shard {
  readonly number: number;
  /** The reason why no replica responded; empty if one did. */
  readonly failure: string;
  /** The reason why the queried server cannot write to its topic; empty if it can. */
  readonly writeError: string;
  /** Its replicas and its topic. After a failure, only the last known addresses. */
  readonly cluster: Cluster;
  /** By signal. */
  readonly itemCounts: ReadonlyMap<string, number>;
  readonly sizeBytes: number;
  /** The target with the most series. */
  readonly largestTarget: { readonly name: string; readonly seriesCount: number } | undefined;
}

export function readShard(json: ShardStatusJson): Shard {
  const stores = json.stores ?? [];
  const target = json.largestTargets?.[0];
  return {
    number: json.number ?? 0,
    failure: readText(json.failure),
    writeError: readText(json.writeError),
    cluster: readCluster(json.cluster ?? {}),
    itemCounts: new Map(stores.map((one) => [readText(one.signal), readCount(one.itemCount)])),
    sizeBytes: stores.reduce((sum, one) => sum + readCount(one.sizeBytes), 0),
    largestTarget: target && {
      name: readText(target.name),
      seriesCount: readCount(target.seriesCount),
    },
  };
}
