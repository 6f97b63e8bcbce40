import { expect, test } from "vitest";
import type { LogRecord } from "../../api/logs";
import { unixNanos } from "../../time/units";
import { BATCH_RECORDS_MAX, TailBatches } from "./tailBatches";
import { TAIL_RECORDS_MAX, TailBuffer } from "./tailBuffer";

const SECOND = 1_000_000_000n;
const record = (id: number) =>
  ({ id: String(id), time: unixNanos(BigInt(id) * SECOND) }) as LogRecord;
const records = (from: number, count: number) =>
  Array.from({ length: count }, (_, k) => record(from + k));
const ids = (list: readonly LogRecord[]) => list.map((one) => one.id);

test("a burst costs the oldest records, which are counted", () => {
  const batches = new TailBatches();
  batches.add({ records: records(0, BATCH_RECORDS_MAX), dropped: 3 });
  batches.add({ records: records(5_000, 20), dropped: 0 });
  const taken = batches.take();
  expect([taken.records.length, taken.records[0].id, taken.dropped]).toEqual([
    BATCH_RECORDS_MAX,
    "20",
    23,
  ]);
  expect(batches.isEmpty).toBe(true);
});

test("a warning without records reaches the page and stays", () => {
  const batches = new TailBatches();
  const buffer = new TailBuffer([]);
  batches.add({ records: [], dropped: 0, warning: "skipped" });
  batches.add({ records: [], dropped: 0 });
  expect(batches.isEmpty).toBe(false);
  buffer.add(batches.take(), 0);
  buffer.add({ records: records(1, 1), dropped: 0 }, 0);
  expect([buffer.snapshot().warning, batches.isEmpty]).toEqual(["skipped", true]);
});

test("new records come first, and those that were there already do not come twice", () => {
  const buffer = new TailBuffer([record(2), record(1)]);
  buffer.add({ records: [record(2), record(4), record(3)], dropped: 0 }, 5_000);
  expect(ids(buffer.snapshot().records)).toEqual(["4", "3", "2", "1"]);
  expect(buffer.snapshot()).toMatchObject({ perSecond: 0.6, lagNanos: 1e9, dropped: 0 });
});

test("while it is held nothing moves and what arrives is counted", () => {
  const buffer = new TailBuffer([record(1)]);
  buffer.hold(true);
  buffer.add({ records: records(2, 5), dropped: 7 }, 0);
  expect([
    ids(buffer.snapshot().records),
    buffer.snapshot().waiting,
    buffer.snapshot().dropped,
  ]).toEqual([["1"], 5, 7]);
  buffer.hold(false);
  expect([ids(buffer.snapshot().records), buffer.snapshot().waiting]).toEqual([
    ["6", "5", "4", "3", "2", "1"],
    0,
  ]);
});

test("only the latest are kept", () => {
  const buffer = new TailBuffer(records(0, TAIL_RECORDS_MAX));
  buffer.add({ records: records(20_000, 5), dropped: 0 }, 0);
  expect([buffer.snapshot().records.length, buffer.snapshot().records[0].id]).toEqual([
    TAIL_RECORDS_MAX,
    "20004",
  ]);
});
