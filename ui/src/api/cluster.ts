export type {
  ClusterStatus as Cluster,
  KafkaReplica,
  KafkaStatus as Kafka,
} from "./generated/readers/admin";
import type { ClusterServer } from "./generated/readers/admin";
export type { ClusterServer };
export type ServerState = ClusterServer["state"];

/** Consumer lag: frames that a store has not applied yet. */
export type Backlog = number | "unknown";

/** Offsets jump by a multiple of 2^40 where data joins a new topic: a distance of that order counts no frames. */
const JUMP = 2n ** 39n;

/** @param distance from the offset that a store has reached to the log's end */
export function backlogOf(distance: bigint | number): Backlog {
  return distance >= JUMP ? "unknown" : Math.max(0, Number(distance));
}
