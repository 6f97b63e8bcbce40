import { expect, test } from "vitest";
import { readHost } from "../api/generated/readers/host";
import { MAP_COLUMNS, tilesOf } from "./hostTiles";

function tiles(usages: readonly Record<string, number>[], origins: readonly string[] = []) {
  const hosts = usages.map((usage, index) =>
    readHost({ name: `h${index}`, usage, lastSeenUnixNano: "1" }),
  );
  return tilesOf(hosts, MAP_COLUMNS[0], origins);
}

const areUnusual = (...ratios: number[]) =>
  tiles(ratios.map((ratio) => ({ cpu_utilization: ratio }))).map(({ problem }) => problem !== "");

test("a host is unusual if it is nearly full, or far above the median", () => {
  expect(areUnusual(0.2, 0.2, 0.7)).toEqual([false, false, true]);
  expect(areUnusual(0.7, 0.7, 0.95)).toEqual([false, false, true]);
});

test("a problem counts whatever the colours show, and a missing value is not zero", () => {
  expect(tiles([{ cpu_utilization: 0 }, { disk_utilization: 0.95 }, {}], ["h0"])).toMatchObject([
    { share: 0, problem: "cause of an incident" },
    { share: undefined, problem: expect.stringMatching(/^Disk 95/) },
    { share: undefined, problem: expect.stringMatching(/^no data since/) },
  ]);
});

test("without utilizations, the largest amount counts as full", () => {
  expect(tiles([{ cpu_cores: 1 }, { cpu_cores: 4 }]).map(({ share }) => share)).toEqual([0.25, 1]);
});
