import { expect, test } from "vitest";
import { MINUTE, unixNanos } from "../time/units";
import { withRollouts } from "./rollouts";

const at = (minute: number) => unixNanos(BigInt(minute * MINUTE));
const rollout = (workload: string, hash: string, minute: number, service = "cart") => ({
  service,
  workload,
  replicaSet: `${workload}-${hash}`,
  time: at(minute),
});

test("a rollout is a deploy of its own only if it brought no new version", () => {
  const deploy = { service: "cart", version: "2", before: "1", isRollback: false, time: at(26) };
  const rollouts = [
    rollout("mail", "a", 5),
    rollout("web", "b", 20),
    rollout("web", "c", 25),
    rollout("stock", "d", 25, "stock"),
    rollout("worker", "e", 27),
    rollout("mail", "f", 40),
  ];
  expect(withRollouts([deploy], rollouts, MINUTE).map((one) => one.version)).toEqual([
    "rollout a",
    "rollout b",
    "rollout d",
    "2",
    "rollout f",
  ]);
});
