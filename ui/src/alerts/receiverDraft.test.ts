import { expect, test } from "vitest";
import type { AlertReceiverJson } from "../api/generated/heliograph/v1/alert_pb";
import { matchersOf, matchersText } from "./matchers";
import { isWhole, receiverDraftOf, receiverOf, routeDraftOf, unnamedSecret } from "./receiverDraft";

test("matchers are read with and without quotes", () => {
  expect(matchersOf(' team = shop, code=~5\\d+|x ,path!="a, \\"b\\"", ')).toEqual([
    { name: "team", comparison: "COMPARISON_EQUAL", value: "shop" },
    { name: "code", comparison: "COMPARISON_MATCHES", value: "5\\d+|x" },
    { name: "path", comparison: "COMPARISON_NOT_EQUAL", value: 'a, "b"' },
  ]);
  expect(matchersOf("")).toEqual([]);
  expect(["team", "a=b c=d", "a=", "a=~", 'a="b', "=b", "a==b"].filter(matchersOf)).toEqual([]);
});

test("every name and value comes back from its text", () => {
  const pieces = ["", "a", " ", ",", '"', "\\", "=", "~", "!"];
  for (const text of pieces.flatMap((a) => pieces.flatMap((b) => pieces.map((c) => a + b + c)))) {
    const matchers = [
      { name: text, comparison: "COMPARISON_EQUAL", value: text },
      { name: "b", comparison: "COMPARISON_NOT_MATCHES", value: text },
    ] as const;
    expect(matchersOf(matchersText(matchers))).toEqual(matchers);
  }
});

test.each<AlertReceiverJson>([
  { title: "Old", type: "TYPE_WEBHOOK", url: "http://a/${secret:b}", paused: true },
  {
    title: "Office",
    type: "TYPE_EMAIL",
    url: "smtp://m",
    email: {
      from: "a@b",
      to: ["c@d"],
      user: "a@b",
      oauth2: { tokenUrl: "https://t", clientId: "i", clientSecret: "${secret:c}", scope: "s" },
    },
  },
  { title: "Pager", type: "TYPE_PAGERDUTY", url: "", routingKey: "${secret:k}", fallback: true },
  {
    title: "Mail",
    type: "TYPE_EMAIL",
    url: "smtp://m",
    email: { from: "a@b", to: ["c@d", "e@f"], user: "u", password: "${secret:p}" },
    routes: [
      {
        matchers: [{ name: "a", comparison: "COMPARISON_MATCHES", value: "b{1,2}" }],
        groupBy: ["x", "y"],
        groupWaitNanos: "7000000000",
        repeatNanos: "0",
        quietHours: [{ timeZone: "UTC", days: ["sunday"] }],
      },
    ],
  },
])("$title is saved as it was read", (json) => {
  expect(receiverOf(receiverDraftOf(json))).toEqual(json);
  expect(unnamedSecret(receiverDraftOf(json))).toBeUndefined();
});

test("what was pasted is no secret yet, and a route that can't be read keeps a receiver from being saved", () => {
  const slack = receiverDraftOf({ type: "TYPE_SLACK", url: "https://hooks.example/T0KEN" });
  expect([unnamedSecret(slack), isWhole(slack)]).toEqual(["url", true]);
  expect(unnamedSecret(receiverDraftOf({ type: "TYPE_EMAIL", email: { password: "word" } }))).toBe(
    "key",
  );
  expect(isWhole({ ...slack, routes: [{ ...routeDraftOf({}), matchers: "team" }] })).toBe(false);
});
