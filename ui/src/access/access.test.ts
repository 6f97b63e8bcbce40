import { expect, test } from "vitest";
import { readGetIdentityResponse } from "../api/generated/readers/access";
import { providerLink } from "../api/login";
import { loginErrorText } from "./accessText";
import { administrationLinks } from "./administration";
import { tokenOf, type TokenDraft } from "./tokenDraft";

const DRAFT: TokenDraft = {
  name: " shop ",
  rights: ["read", "ingest"],
  tenants: "a, b a,",
  allTenants: false,
  days: 365,
};

test("a form becomes a token with each tenant once, and an exact end", () => {
  expect(tokenOf(DRAFT, 1)).toEqual({
    name: "shop",
    grant: {
      rights: ["ingest", "read"],
      tenants: ["a", "b"],
      allTenants: false,
      teams: [],
      teamTenant: "",
      services: [],
    },
    end: 31_536_000_001_000_000n,
  });
  expect(tokenOf({ ...DRAFT, allTenants: true, days: 0 }, 1)).toMatchObject({
    grant: { tenants: [], allTenants: true },
    end: 0n,
  });
});

test("a form says what it lacks", () => {
  const parts: Partial<TokenDraft>[] = [{ name: " " }, { rights: [] }, { tenants: " ," }];
  expect(parts.map((part) => tokenOf({ ...DRAFT, ...part }, 1))).toEqual([
    "Give the token a name.",
    "Choose at least one permission.",
    "Name at least one tenant.",
  ]);
});

test("each failed login has its own sentence, and no link can put in another", () => {
  expect(
    new Set(
      ["denied", "no-role", "too-many-groups", "expired", "provider", "other"].map(loginErrorText),
    ).size,
  ).toBe(6);
  expect(["constructor", "Call 555"].map(loginErrorText)).toEqual([
    loginErrorText("other"),
    loginErrorText("other"),
  ]);
  expect(loginErrorText(null)).toBeUndefined();
});

test("the provider leads back to the whole address, without an earlier failure", () => {
  const next = (address: string) =>
    new URL(providerLink(address), "http://h").searchParams.get("next");
  expect(next("/logs?q=a%26b&from=now-5m#c")).toBe("/logs?q=a%26b&from=now-5m#c");
  expect(next("/?login-error=denied&tenant=a")).toBe("/?tenant=a");
});

test("a token of a team names its tenant where a server without teams finds none", () => {
  expect(tokenOf({ ...DRAFT, tenants: "a", teams: "shop" }, 1)).toMatchObject({
    grant: { tenants: [], teamTenant: "a", teams: ["shop"] },
  });
  expect(tokenOf({ ...DRAFT, teams: "shop" }, 1)).toContain("exactly one tenant");
});

test("tokens are offered to administrators, the audit log to those of all tenants", () => {
  const names = (json: Parameters<typeof readGetIdentityResponse>[0]) =>
    administrationLinks(readGetIdentityResponse(json), {}).map((one) => one.name);
  expect(
    names({
      requiresAuthentication: true,
      grants: [{ rights: ["RIGHT_ADMINISTER"], allTenants: true }],
    }),
  ).toEqual(["Tokens", "Teams", "Audit log"]);
  expect(
    names({
      requiresAuthentication: true,
      grants: [{ rights: ["RIGHT_ADMINISTER"], tenants: ["a"] }],
    }),
  ).toEqual(["Tokens", "Teams"]);
  expect(
    names({
      requiresAuthentication: true,
      grants: [{ rights: ["RIGHT_WRITE"], allTenants: true }],
    }),
  ).toEqual([]);
  expect(names({ grants: [{ rights: ["RIGHT_ADMINISTER"], allTenants: true }] })).toEqual([]);
});
