import { expect, test } from "vitest";
import { readClusterStatus, readShardStatus } from "../api/generated/readers/admin";
import type {
  ClusterServerJson,
  ClusterStatusJson,
  ShardStatusJson,
} from "../api/generated/heliograph/v1/admin_pb";
import { shardOf } from "../api/shards";
import { backlogText, problemsOf, summaryOf } from "./health";

/** @param replicas a letter each: the Leader, one In sync, one Out of sync */
function kafka(replicas: string): ClusterStatusJson {
  return {
    kafka: {
      minInSyncReplicas: 2,
      replicas: [...replicas].map((one) => ({ isLeader: one === "L", isInSync: one !== "O" })),
    },
  };
}

function withB(b: ClusterServerJson): ClusterStatusJson {
  return {
    servers: [
      { name: "a", state: "STATE_READY" },
      { name: "b", state: "STATE_READY", ...b },
    ],
  };
}

const cluster = (changed: ClusterStatusJson) =>
  readClusterStatus({ leaseHolder: "a", ...withB({}), ...kafka("LII"), ...changed });

test.each<[string, ClusterStatusJson, string, string, RegExp[]]>([
  ["all is well", {}, "ok", "2 servers", []],
  [
    "a replica is out of sync",
    kafka("LIO"),
    "warn",
    "2 servers, warning",
    [/^2 of 3 replicas are in sync: with one fewer/],
  ],
  [
    "one of many is",
    kafka("LIIO"),
    "warn",
    "2 servers, warning",
    [/^3 of 4 replicas are in sync\.$/],
  ],
  [
    "too few are in sync",
    kafka("LOO"),
    "error",
    "2 servers, no writes",
    [/^Only 1 of 3 replicas is in sync, and Kafka needs 2/],
  ],
  ["there is no leader", kafka("IIO"), "error", "2 servers, no writes", [/no leader/]],
  ["Kafka does not answer", kafka(""), "error", "2 servers, no writes", [/is unreachable/]],
  [
    "an upgrade is unfinished",
    { version: 1, olderServers: ["b"] },
    "warn",
    "2 servers, warning",
    [/^The upgrade is unfinished: the cluster stays at version 1, .* wait for b\.$/],
  ],
  [
    "no server holds the lease",
    { leaseHolder: "" },
    "warn",
    "2 servers, warning",
    [/^No server holds the lease: incidents and rule results are not written/],
  ],
  [
    "the leader is silent",
    { ...withB({ state: "STATE_SILENT" }), leaseHolder: "b" },
    "warn",
    "1 of 2 servers",
    [/leader is silent: incidents and rule results are not written/, /^b is silent/],
  ],
  [
    "a server is behind",
    withB({ state: "STATE_BEHIND", trouble: "disk full" }),
    "warn",
    "1 of 2 servers",
    [/^b is behind: disk full$/],
  ],
  [
    "a ready one has trouble",
    withB({ trouble: "a frame was set aside" }),
    "warn",
    "2 servers, warning",
    [/^b: a frame/],
  ],
  [
    "a server was stopped",
    withB({ state: "STATE_STOPPED", trouble: "stops" }),
    "ok",
    "1 of 2 servers",
    [],
  ],
])("%s", (_, changed, tone, text, problems) => {
  expect(summaryOf(cluster(changed), [])).toEqual({ tone, text });
  expect(problemsOf(cluster(changed), []).map((one) => one.text)).toEqual(
    problems.map((one) => expect.stringMatching(one)),
  );
});

test.each<[string, ShardStatusJson, string, string, RegExp[]]>([
  [
    "is healthy without a leader",
    { cluster: { ...withB({}), ...kafka("LII") } },
    "ok",
    "4 servers",
    [],
  ],
  [
    "is unavailable",
    { failure: "connection refused", cluster: { servers: [{ state: "STATE_SILENT" }] } },
    "error",
    "2 of 3 servers, shard 1 unavailable",
    [/^Shard 1 is unavailable, so query results are incomplete: connection refused$/],
  ],
  [
    "has a silent replica",
    { cluster: { ...withB({ state: "STATE_SILENT" }), ...kafka("LII") } },
    "warn",
    "3 of 4 servers",
    [/^Shard 1: b is silent/],
  ],
  [
    "has a topic without a leader",
    { cluster: { ...withB({}), ...kafka("IIO") } },
    "error",
    "4 servers, no writes to shard 1",
    [/^Shard 1: The Kafka partition has no leader/],
  ],
])("shard 1 %s", (_, shard, tone, text, problems) => {
  const shards = [{ cluster: withB({}) }, { number: 1, ...shard }]
    .map(readShardStatus)
    .map(shardOf);
  expect(summaryOf(cluster({}), shards)).toEqual({ tone, text });
  expect(problemsOf(cluster({}), shards).map((one) => one.text)).toEqual(
    problems.map((one) => expect.stringMatching(one)),
  );
});

test("a backlog in words", () => {
  expect([0, 1, 12, "unknown" as const].map((one) => backlogText(one, "frame"))).toEqual([
    "none",
    "1 frame",
    "12 frames",
    "catching up",
  ]);
});

test("a topic that rejects writes is an error, although its shard responds", () => {
  const shard = shardOf(
    readShardStatus({ number: 1, writeError: "no such topic", cluster: kafka("LII") }),
  );
  expect(problemsOf(cluster({}), [shard]).map((one) => one.text)).toEqual([
    "Shard 1 cannot be written, so exports are rejected: no such topic",
  ]);
  expect(summaryOf(cluster({}), [shard]).text).toBe("2 servers, no writes to shard 1");
});

test("object store errors count only while their server is running", () => {
  const backup = { errors: ["snapshot: access denied"] };
  expect(summaryOf(cluster(withB({ backup })), []).text).toBe("2 servers, warning");
  expect(problemsOf(cluster(withB({ backup, state: "STATE_STOPPED" })), [])).toEqual([]);
});
