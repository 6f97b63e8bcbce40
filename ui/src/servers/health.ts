import type { Backlog, Cluster, ClusterServer, Kafka } from "../api/cluster";
import type { Shard } from "../api/shards";
import { formatCount } from "../time/format";

export type Tone = "ok" | "warn" | "error";

/** A cluster problem and its consequence. */
export interface Problem {
  readonly tone: "warn" | "error";
  readonly text: string;
  /** An error's consequence for the top bar, if it is not "no writes". */
  readonly effect?: string;
}

/**
 * Most severe first: problems that stop writes or hide data, then those that stop alerts or reduce
 * redundancy.
 */
export function problemsOf(cluster: Cluster, shards: readonly Shard[]): Problem[] {
  const all = [
    ...kafkaProblems(cluster.kafka, "this server"),
    ...leaseProblems(cluster),
    ...upgradeProblems(cluster),
    ...cluster.servers.flatMap(serverProblems),
    ...cluster.servers.flatMap(backupProblems),
    ...otherShards(shards).flatMap(shardProblems),
    ...shards.flatMap(writeProblems),
  ];
  return [
    ...all.filter((one) => one.tone === "error"),
    ...all.filter((one) => one.tone === "warn"),
  ];
}

export function inSyncCount(kafka: Kafka): number {
  return kafka.replicas.filter((one) => one.isInSync).length;
}

/** The shards other than 0, whose servers the cluster's own status does not list. */
export function otherShards(shards: readonly Shard[]): Shard[] {
  return shards.filter((one) => one.number !== 0);
}

export function readyCount(servers: readonly ClusterServer[]): number {
  return servers.filter((one) => one.state === "ready").length;
}

/** The last report of a silent or stopped server is stale. */
export function isHeard(server: ClusterServer): boolean {
  return server.state !== "silent" && server.state !== "stopped";
}

/** A shard's own lease is ignored: rules and notifications run on shard 0. */
function shardProblems({ number, failure, cluster }: Shard): Problem[] {
  if (failure !== "") {
    return [
      {
        tone: "error",
        text: `Shard ${number} is unavailable, so query results are incomplete: ${failure}`,
        effect: `shard ${number} unavailable`,
      },
    ];
  }
  return [
    ...kafkaProblems(cluster.kafka, "the replica that responded"),
    ...cluster.servers.flatMap(serverProblems),
    ...cluster.servers.flatMap(backupProblems),
  ].map(({ tone, text }) => ({
    tone,
    text: `Shard ${number}: ${text}`,
    effect: `no writes to shard ${number}`,
  }));
}

function writeProblems({ number, writeError }: Shard): Problem[] {
  return writeError === ""
    ? []
    : [
        {
          tone: "error",
          text: `Shard ${number} cannot be written, so exports are rejected: ${writeError}`,
          effect: `no writes to shard ${number}`,
        },
      ];
}

function backupProblems(server: ClusterServer): Problem[] {
  const errors = (isHeard(server) && server.backup?.errors) || [];
  return errors.map((error) => ({
    tone: "warn",
    text: `${server.name} has an object store error: ${error}`,
  }));
}

/** @param observer the server that reported the status */
function kafkaProblems(kafka: Kafka, observer: string): Problem[] {
  const inSync = inSyncCount(kafka);
  const share = `${inSync} of ${kafka.replicas.length} replicas ${inSync === 1 ? "is" : "are"} in sync`;
  if (kafka.replicas.length === 0) {
    return [
      {
        tone: "error",
        text: `Kafka is unreachable from ${observer}: writes are not acknowledged, and queries miss recent data.`,
      },
    ];
  } else if (!kafka.replicas.some((one) => one.isLeader)) {
    return [
      { tone: "error", text: "The Kafka partition has no leader: writes are not acknowledged." },
    ];
  } else if (inSync < kafka.minInSyncReplicas) {
    return [
      {
        tone: "error",
        text: `Only ${share}, and Kafka needs ${kafka.minInSyncReplicas}: writes are not acknowledged.`,
      },
    ];
  } else if (inSync < kafka.replicas.length) {
    return [
      {
        tone: "warn",
        text:
          inSync === kafka.minInSyncReplicas
            ? `${share}: with one fewer, writes will fail.`
            : `${share}.`,
      },
    ];
  }
  return [];
}

function leaseProblems({ leaseHolder, servers }: Cluster): Problem[] {
  const state = servers.find((one) => one.name === leaseHolder)?.state;
  if (leaseHolder === "") {
    return [
      {
        tone: "warn",
        text: "No server holds the lease: incidents and rule results are not written, and notifications may be delayed, until one acquires it.",
      },
    ];
  }
  return state === "silent" || state === "stopped"
    ? [
        {
          tone: "warn",
          text: `The leader is ${state}: incidents and rule results are not written, and notifications may be delayed, until another server acquires the lease.`,
        },
      ]
    : [];
}

function upgradeProblems({ version, olderServers }: Cluster): Problem[] {
  const text = `The upgrade is unfinished: the cluster stays at version ${version}, and new features and uploads of upgraded servers wait for ${olderServers.join(", ")}.`;
  return olderServers.length === 0 ? [] : [{ tone: "warn", text }];
}

/** A stopped server is not a problem: the shutdown was intentional. */
function serverProblems({ name, state, trouble }: ClusterServer): Problem[] {
  if (state === "silent") {
    return [
      {
        tone: "warn",
        text: `${name} is silent: it sends no heartbeats, so it is down or cannot reach Kafka.`,
      },
    ];
  } else if (state === "behind") {
    return [{ tone: "warn", text: `${name} is behind${trouble === "" ? "." : `: ${trouble}`}` }];
  }
  return state === "stopped" || trouble === ""
    ? []
    : [{ tone: "warn", text: `${name}: ${trouble}` }];
}

/** The whole cluster in a dot and a few words. */
export function summaryOf(
  cluster: Cluster,
  shards: readonly Shard[],
): { readonly tone: Tone; readonly text: string } {
  const [worst] = problemsOf(cluster, shards);
  const tone = worst?.tone ?? "ok";
  const members = [
    ...cluster.servers,
    ...otherShards(shards).flatMap((one) => one.cluster.servers),
  ];
  const all = members.length;
  const ready = readyCount(members);
  const servers = `${ready === all ? all : `${ready} of ${all}`} ${all === 1 ? "server" : "servers"}`;
  return {
    tone,
    text:
      tone === "error"
        ? `${servers}, ${worst?.effect ?? "no writes"}`
        : tone === "warn" && ready === all
          ? `${servers}, warning`
          : servers,
  };
}

/** @param unit the display name of one frame */
export function backlogText(backlog: Backlog, unit: "frame" | "request"): string {
  return backlog === "unknown"
    ? "catching up"
    : backlog === 0
      ? "none"
      : `${formatCount(backlog)} ${unit}${backlog === 1 ? "" : "s"}`;
}
