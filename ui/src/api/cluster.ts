import type { UnixNanos } from "../time/units";
import type {
  ClusterServerJson,
  ClusterStatusJson,
  KafkaStatusJson,
} from "./generated/heliograph/v1/admin_pb";
import { readCount, readEnum, readText, readTime } from "./wire";

/** In the order of their numbers. */
const STATES = ["unknown", "ready", "behind", "stopped", "silent"] as const;
export type ServerState = (typeof STATES)[number];

/** The servers that share one ingest log, as seen by the responding server. */
export interface Cluster {
  readonly servers: readonly ClusterServer[];
  /** Absent while no server holds it. */
  readonly lease:
    { readonly holder: string; readonly epoch: number; readonly since: UnixNanos } | undefined;
  readonly kafka: Kafka;
}

export interface ClusterServer {
  readonly name: string;
  readonly address: string;
  readonly version: string;
  readonly started: UnixNanos;
  /** The time of its last heartbeat; the following fields are as of that time. */
  readonly heard: UnixNanos;
  readonly state: ServerState;
  readonly isSelf: boolean;
  readonly lagNanos: number;
  readonly trouble: string;
  readonly stores: readonly ClusterStore[];
  /** Absent if it writes to no object store, or its version does not report this. */
  readonly backup: Backup | undefined;
}

/** The times of the newest snapshot and of the end of the uploaded log; 0 if there is none. */
interface Backup {
  readonly snapshot: UnixNanos;
  readonly log: UnixNanos;
  readonly errors: readonly string[];
}

interface ClusterStore {
  readonly name: string;
  readonly appliedOffset: bigint;
  readonly checkpointedOffset: bigint;
  readonly backlog: Backlog;
  readonly sizeBytes: number;
}

export interface Kafka {
  readonly topic: string;
  readonly startOffset: bigint;
  readonly endOffset: bigint;
  /** Empty while Kafka is unavailable. */
  readonly replicas: readonly KafkaReplica[];
  readonly minInSync: number;
}

export interface KafkaReplica {
  readonly broker: number;
  /** Empty if the broker is gone. */
  readonly address: string;
  readonly rack: string;
  readonly isLeader: boolean;
  readonly isInSync: boolean;
}

/** Consumer lag: frames that a store has not applied yet. */
export type Backlog = number | "unknown";

/** Offsets jump by a multiple of 2^40 where data joins a new topic: a distance of that order counts no frames. */
const JUMP = 2n ** 39n;

/** @param distance from the offset that a store has reached to the log's end */
export function backlogOf(distance: bigint): Backlog {
  return distance >= JUMP ? "unknown" : Math.max(0, Number(distance));
}

export function readCluster(json: ClusterStatusJson): Cluster {
  return {
    servers: (json.servers ?? []).map(readServer),
    lease: json.leaseHolder
      ? {
          holder: json.leaseHolder,
          epoch: readCount(json.leaseEpoch),
          since: readTime(json.leaseUnixNano),
        }
      : undefined,
    kafka: readKafka(json.kafka ?? {}),
  };
}

function readServer(json: ClusterServerJson): ClusterServer {
  return {
    name: readText(json.name),
    address: readText(json.address),
    version: readText(json.version),
    started: readTime(json.startUnixNano),
    heard: readTime(json.heardUnixNano),
    state:
      STATES[
        readEnum(
          json.state,
          STATES.map((state) => state.toUpperCase()),
          "STATE_",
        )
      ] ?? "unknown",
    isSelf: json.isSelf ?? false,
    lagNanos: readCount(json.lagNanos),
    trouble: readText(json.trouble),
    backup: json.backup && {
      snapshot: readTime(json.backup.snapshotUnixNano),
      log: readTime(json.backup.logUnixNano),
      errors: json.backup.errors ?? [],
    },
    stores: (json.stores ?? []).map((store) => ({
      name: readText(store.name),
      appliedOffset: BigInt(store.appliedOffset ?? 0),
      checkpointedOffset: BigInt(store.checkpointedOffset ?? 0),
      backlog: backlogOf(BigInt(store.lagFrames ?? 0)),
      sizeBytes: readCount(store.sizeBytes),
    })),
  };
}

function readKafka(json: KafkaStatusJson): Kafka {
  return {
    topic: readText(json.topic),
    startOffset: BigInt(json.startOffset ?? 0),
    endOffset: BigInt(json.endOffset ?? 0),
    replicas: (json.replicas ?? []).map((replica) => ({
      broker: replica.brokerId ?? 0,
      address: readText(replica.address),
      rack: readText(replica.rack),
      isLeader: replica.isLeader ?? false,
      isInSync: replica.isInSync ?? false,
    })),
    minInSync: json.minInSyncReplicas ?? 0,
  };
}
