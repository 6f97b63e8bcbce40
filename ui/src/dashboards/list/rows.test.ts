import { expect, test } from "vitest";
import type { DocumentVersion } from "../../api/documents";
import { unixNanos } from "../../time/units";
import { foldersOf } from "./rows";

const one = (name: string, title: string, folder: string, changed: bigint): DocumentVersion => ({
  key: { kind: "dashboard", name, owner: "" },
  version: 1,
  changed: unixNanos(changed),
  principal: "",
  sizeBytes: 0,
  deleted: false,
  team: "",
  problem: "",
  json: undefined,
  title,
  folder,
});
const ALL = [
  one("b", "Orders 10", "Trading", 3n),
  one("a", "Orders 9", "Trading", 1n),
  one("c", "Hosts", "", 2n),
];
const listed = (search: object) =>
  foldersOf(ALL, search).map(
    ({ name, dashboards }) => `${name}: ${dashboards.map((found) => found.title).join(", ")}`,
  );

test("they are in their folders, in the order that people count in", () =>
  expect(listed({})).toEqual([": Hosts", "Trading: Orders 9, Orders 10"]));

test("all words must be there, in any place", () =>
  expect(listed({ q: "10 trad" })).toEqual(["Trading: Orders 10"]));

test("by change there are no folders", () =>
  expect(listed({ sort: "changed" })).toEqual([": Orders 10, Hosts, Orders 9"]));
