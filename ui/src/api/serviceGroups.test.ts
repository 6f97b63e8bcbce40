import { afterEach, expect, test, vi } from "vitest";
import { HttpClient } from "./http";
import { listServiceGroups } from "./serviceGroups";

afterEach(() => vi.unstubAllGlobals());

function listWithStatus(status: number) {
  vi.stubGlobal("fetch", () => Promise.resolve(Response.json({}, { status })));
  return listServiceGroups(new HttpClient(""), new AbortController().signal);
}

test("a server without the RPC has no groups", async () => {
  expect(await listWithStatus(404)).toEqual({ namespaces: [], teams: [], services: [] });
});

test("any other failure is reported", async () => {
  await expect(listWithStatus(503)).rejects.toThrow("HTTP 503");
});
