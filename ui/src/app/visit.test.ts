// @vitest-environment jsdom
import { beforeEach, expect, test } from "vitest";
import { readGetIdentityResponse } from "../api/generated/readers/access";
import type { Identity } from "../api/identity";
import { Visit, type Phase } from "./visit";

const OPEN = readGetIdentityResponse({});
const NOBODY = readGetIdentityResponse({ requiresAuthentication: true });
const reader = (principal: string, tenant = "default") =>
  readGetIdentityResponse({
    requiresAuthentication: true,
    principal,
    grants: [{ rights: ["RIGHT_READ"], tenants: [tenant] }],
  });

/** The phases of a new visit: initially, and after each identity response. */
function phases(...answers: Identity[]): Phase[] {
  const visit = new Visit();
  return [
    visit.phase(),
    ...answers.map((answer) => {
      visit.meet(answer);
      return visit.phase();
    }),
  ];
}

const kept = () => Object.keys(localStorage).sort();

beforeEach(() => {
  localStorage.clear();
  localStorage.setItem("heliograph.drafts", "{}");
  localStorage.setItem("heliograph.theme", "dark");
});

test("without authentication the pages show at once, and nothing is written", () => {
  expect(phases(OPEN)).toEqual(["open", "open"]);
  expect(kept()).toEqual(["heliograph.drafts", "heliograph.theme"]);
});

test("once a server has asked for a login its pages wait for the identity, until it asks no more", () => {
  expect(phases(NOBODY)).toEqual(["open", "out"]);
  expect(phases(OPEN)).toEqual(["unknown", "open"]);
  expect(phases()).toEqual(["open"]);
});

test("who logs in again finds the pages and the drafts as they were", () => {
  expect(phases(NOBODY, reader("a"), NOBODY, NOBODY, reader("a"))).toEqual([
    "open",
    "out",
    "open",
    "ended",
    "ended",
    "open",
  ]);
  expect(phases(NOBODY, reader("a"))).toEqual(["unknown", "out", "open"]);
  expect(kept()).toContain("heliograph.drafts");
});

test("somebody else gets a new document and no drafts", () => {
  expect(phases(reader("a"), NOBODY, reader("b"), reader("b"))).toEqual([
    "open",
    "open",
    "ended",
    "left",
    "left",
  ]);
  expect(kept()).toEqual(["heliograph.owner", "heliograph.theme"]);
  expect(phases(reader("b"))).toEqual(["unknown", "open"]);
});

test("the same name with other rights gets a new document", () => {
  expect(phases(reader("a"), reader("a", "desk")).at(-1)).toBe("left");
});

test("a logout leaves nothing personal, and other tabs keep no page behind their login", () => {
  const [here, there] = [new Visit(), new Visit()];
  here.meet(reader("a"));
  there.meet(reader("a"));
  here.leave();
  there.meet(NOBODY);
  expect([here.phase(), there.phase()]).toEqual(["left", "left"]);
  expect({ ...localStorage }).toEqual({ "heliograph.owner": "", "heliograph.theme": "dark" });
});
