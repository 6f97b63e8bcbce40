import { expect, test } from "vitest";
import type { TextPlace } from "../api/textPlaces";
import { unixNanos } from "../time/units";
import { placeLink, placeText } from "./placeLink";

const range = {
  start: unixNanos(1_795_512_000_000_000_000n),
  end: unixNanos(1_795_512_900_000_000_000n),
};
const place = (one: Partial<TextPlace>): TextPlace => ({
  signal: "traces",
  attribute: "order.id",
  partial: false,
  text: "ORD 17",
  count: 3,
  hasMore: false,
  first: unixNanos(range.start + 5n),
  last: unixNanos(range.start + 9n),
  traceId: "aa",
  spanId: "bb",
  ...one,
});

test("one trace is opened at its span, several are listed", () => {
  expect(placeLink(place({ count: 1 }), {}, range)).toEqual({
    to: "/trace/$traceId",
    params: { traceId: "aa" },
    search: { span: "bb" },
  });
  expect(placeLink(place({}), { tenant: "t" }, range)).toEqual({
    to: "/traces",
    search: { tenant: "t", q: 'order.id="ORD 17"' },
  });
  expect(placeText(place({ hasMore: true, count: 100 }))).toEqual({
    name: "order.id: ORD 17",
    hint: "100+ traces",
  });
});

test("what is older than the range on display is shown in its own time", () =>
  expect(
    placeLink(
      place({
        first: unixNanos(1_795_500_060_000_000_000n),
        last: unixNanos(1_795_500_060_000_000_000n),
      }),
      {},
      range,
    ).search,
  ).toMatchObject({
    from: "2026-11-24T06:00:00.000000000Z",
    to: "2026-11-24T06:02:00.000000000Z",
  }));

test("logs are searched by phrase or field, metrics by label", () => {
  expect(
    placeLink(
      place({ signal: "logs", attribute: undefined, text: 'could not "serialize"' }),
      {},
      range,
    ).search,
  ).toEqual({ q: '"could not  serialize "' });
  expect(
    placeLink(place({ signal: "logs", attribute: "account", text: "A-1" }), {}, range).search,
  ).toEqual({ q: "account:A-1" });
  expect(placeLink(place({ signal: "metrics", first: unixNanos(0n) }), {}, range).search).toEqual({
    expr: '{"order.id"="ORD 17"}',
  });
});

test.each(["traces", "logs"] as const)(
  "words of an exception are searched as text in %s",
  (signal) => {
    const found = place({
      signal,
      attribute: "exception.type",
      text: "IOException",
      partial: true,
    });
    expect(placeLink(found, {}, range).search).toEqual({ q: '"IOException"' });
  },
);
