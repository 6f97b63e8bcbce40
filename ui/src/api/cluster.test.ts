import { expect, test } from "vitest";
import { backlogOf } from "./cluster";
import { readClusterStatus } from "./generated/readers/admin";

test("offsets stay exact beyond what a number holds", () => {
  const cluster = readClusterStatus({
    servers: [{ stores: [{ appliedOffset: "9007199254740993" }] }],
    kafka: { endOffset: "9007199254740995" },
  });
  expect(cluster.servers[0].stores[0].appliedOffset).toBe(9007199254740993n);
  expect(cluster.kafka.endOffset).toBe(9007199254740995n);
});

test("a distance across a jump of the offsets is no number of frames", () => {
  expect([-3n, 0n, 5_000_000_000n, 2n ** 40n - 70_000n].map(backlogOf)).toEqual([
    0,
    0,
    5e9,
    "unknown",
  ]);
});

test("states are read by name, and one of a later version is unspecified", () => {
  const servers = [
    "STATE_READY",
    "STATE_BEHIND",
    "STATE_STOPPED",
    "STATE_SILENT",
    "STATE_NEW",
    9,
  ].map((state) => ({ state: state as never }));
  expect(readClusterStatus({ servers }).servers.map((one) => one.state)).toEqual([
    "ready",
    "behind",
    "stopped",
    "silent",
    "unspecified",
    "unspecified",
  ]);
});
