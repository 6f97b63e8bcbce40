import { expect, test } from "vitest";
import type { ShardStatusJson } from "./generated/heliograph/v1/admin_pb";
import { readShardStatus } from "./generated/readers/admin";
import { shardOf } from "./shards";

const readShard = (json: ShardStatusJson) => shardOf(readShardStatus(json));

test("a shard has its item counts, the sum of its stores' sizes and its largest target", () => {
  const shard = readShard({
    number: 2,
    stores: [
      { signal: "traces", itemCount: "70", sizeBytes: "1000" },
      { signal: "logs", sizeBytes: "24" },
    ],
    largestTargets: [
      { name: "orders a", seriesCount: "9" },
      { name: "orders b", seriesCount: "3" },
    ],
  });
  expect(shard).toMatchObject({
    number: 2,
    sizeBytes: 1024,
    largestTarget: { name: "orders a", seriesCount: 9 },
  });
  expect(Object.fromEntries(shard.itemCounts)).toEqual({ traces: 70, logs: 0 });
});

test("omitted fields are those of an empty shard 0", () => {
  expect(readShard({})).toMatchObject({
    number: 0,
    failure: "",
    sizeBytes: 0,
    largestTarget: undefined,
  });
});
