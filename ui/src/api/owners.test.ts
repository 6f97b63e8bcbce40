import { expect, test } from "vitest";
import { readGetIdentityResponse } from "./generated/readers/access";
import { ownersOf } from "./owners";

const member = (team: string, ...services: string[]) => ({
  rights: ["RIGHT_WRITE" as const],
  teamTenant: "default",
  teams: [team],
  services,
});

test("a service belongs to the teams whose patterns can select it", () => {
  const user = readGetIdentityResponse({
    grants: [member("shop", "cart", "pay-*", "a.b"), member("fx", "fx/spot")],
  });
  const owners = (service: string) => ownersOf(user, "write", "", service).join();
  expect(["cart", "eu/cart", "pay-eu", "spot", "fx/spot"].map(owners)).toEqual([
    "shop",
    "shop",
    "shop",
    "fx",
    "fx",
  ]);
  expect(["carts", "aXb", "rates/spot", ""].map(owners)).toEqual(["", "", "", ""]);
  expect(ownersOf(user, "administer", "", "cart")).toEqual([]);
});
