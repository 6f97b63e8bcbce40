import { expect, test } from "vitest";
import { readGetIdentityResponse } from "./generated/readers/access";
import { isDenied, mayChange, newOwner } from "./scope";

test("a viewer of all services who edits in one team changes only that team's documents", () => {
  const user = readGetIdentityResponse({
    requiresAuthentication: true,
    rpcsDeniedToTeams: ["AdminService/GetUsage", "RetentionService/KeepTrace"],
    grants: [
      { rights: ["RIGHT_READ"], allTenants: true },
      { rights: ["RIGHT_WRITE"], teamTenant: "default", teams: ["shop"] },
    ],
  });
  expect(isDenied(user, "AdminService/GetUsage", "read", "")).toBe(false);
  expect(isDenied(user, "RetentionService/KeepTrace", "write", "")).toBe(true);
  expect(["", "shop", "risk"].filter((owner) => mayChange(user, owner, "write", ""))).toEqual([
    "shop",
  ]);
  expect([newOwner(user, ""), newOwner(user, "other")]).toEqual(["shop", ""]);
});
