import { afterEach, expect, test, vi } from "vitest";
import { readGetIdentityResponse } from "./generated/readers/access";
import type { GrantJson } from "./generated/heliograph/v1/access_pb";
import {
  administersAll,
  firstTenant,
  hasRight,
  knownIdentity,
  readableTenants,
  refreshIdentity,
  RIGHTS,
} from "./identity";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const granted = (...grants: GrantJson[]) =>
  readGetIdentityResponse({ requiresAuthentication: true, principal: "token:a", grants });
const rightsIn = (tenant: string, ...grants: GrantJson[]) =>
  RIGHTS.filter((right) => hasRight(granted(...grants), right, tenant));

test("to write includes to read, and to administer includes all", () => {
  expect(rightsIn("a", { rights: ["RIGHT_INGEST"], tenants: ["a"] })).toEqual(["ingest"]);
  expect(rightsIn("a", { rights: ["RIGHT_READ"], tenants: ["a"] })).toEqual(["read"]);
  expect(rightsIn("a", { rights: ["RIGHT_WRITE"], tenants: ["a"] })).toEqual(["read", "write"]);
  expect(rightsIn("a", { rights: ["RIGHT_ADMINISTER"], allTenants: true })).toEqual(RIGHTS);
});

test("a right holds only in the tenants of its own grant", () => {
  const grants: GrantJson[] = [
    { rights: ["RIGHT_WRITE"], tenants: ["a"] },
    { rights: ["RIGHT_READ"], tenants: ["default"] },
  ];
  expect(rightsIn("", ...grants)).toEqual(["read"]);
  expect(rightsIn("b", ...grants)).toEqual([]);
});

test("the audit log is read by who administers all or has it by name, and changed by nobody", () => {
  expect(rightsIn("_audit", { rights: ["RIGHT_ADMINISTER"], allTenants: true })).toEqual(["read"]);
  expect(rightsIn("_audit", { rights: ["RIGHT_READ"], tenants: ["_audit"] })).toEqual(["read"]);
  expect(rightsIn("_audit", { rights: ["RIGHT_WRITE"], allTenants: true })).toEqual([]);
});

test("without authentication all is offered, and there is nobody to administer", () => {
  const anybody = readGetIdentityResponse({
    grants: [{ rights: ["RIGHT_ADMINISTER"], allTenants: true }],
  });
  expect([
    hasRight(anybody, "administer", "x"),
    hasRight(undefined, "write", ""),
    administersAll(anybody),
  ]).toEqual([true, true, false]);
  expect([readableTenants(anybody), firstTenant(anybody)]).toEqual([[], ""]);
});

test("pages begin with the default tenant if it can be read, else with the first that can", () => {
  expect(firstTenant(granted({ rights: ["RIGHT_READ"], tenants: ["a", "default"] }))).toBe("");
  expect(
    firstTenant(
      granted(
        { rights: ["RIGHT_INGEST"], tenants: ["default", "a"] },
        { rights: ["RIGHT_READ"], tenants: ["c", "b"] },
      ),
    ),
  ).toBe("b");
});

test("the identity request is retried until the server responds", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  vi.stubGlobal(
    "fetch",
    vi
      .fn()
      .mockResolvedValueOnce(new Response("", { status: 503 }))
      .mockResolvedValue(Response.json({ principal: "token:a" })),
  );
  await refreshIdentity();
  expect(knownIdentity()).toBeUndefined();
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await expect.poll(() => knownIdentity()?.principal).toBe("token:a");
});

test("a response from before a login does not undo it", async () => {
  let answerLate!: (response: Response) => void;
  const late = new Promise<Response>((resolve) => {
    answerLate = resolve;
  });
  vi.stubGlobal(
    "fetch",
    vi
      .fn()
      .mockReturnValueOnce(late)
      .mockResolvedValue(Response.json({ principal: "token:b" })),
  );
  const first = refreshIdentity();
  await refreshIdentity();
  answerLate(Response.json({}));
  await first;
  expect(knownIdentity()?.principal).toBe("token:b");
});
