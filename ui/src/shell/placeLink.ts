import type { TextPlace } from "../api/textPlaces";
import { plainText } from "../controls/plainText";
import { quoteIfNeeded } from "../query/syntax";
import { formatCount } from "../time/format";
import { rangeAround, type ResolvedRange } from "../time/range";
import type {
  LogsSearch,
  MetricsSearch,
  SharedSearch,
  TraceSearch,
  TracesSearch,
} from "../app/search";

/** A router link to the page that shows a search hit. */
type PlaceLink =
  | {
      readonly to: "/trace/$traceId";
      readonly params: { readonly traceId: string };
      readonly search: TraceSearch;
    }
  | { readonly to: "/traces"; readonly search: TracesSearch }
  | { readonly to: "/logs"; readonly search: LogsSearch }
  | { readonly to: "/metrics/explore"; readonly search: MetricsSearch };

/** A single trace is opened at its span; several are listed, over a range in which all of them are. */
export function placeLink(place: TextPlace, shared: SharedSearch, range: ResolvedRange): PlaceLink {
  const { signal, attribute, text, partial } = place;
  const times =
    place.first === 0n ? shared : { ...shared, ...rangeAround(place.first, place.last, range) };
  switch (signal) {
    case "traces":
      return place.count === 1 && !place.hasMore
        ? {
            to: "/trace/$traceId",
            params: { traceId: place.traceId },
            search: { ...shared, span: place.spanId || undefined },
          }
        : {
            to: "/traces",
            search: {
              ...times,
              q: partial
                ? quoteIfNeeded(text, true)
                : `${quoteIfNeeded(attribute ?? "")}=${quoteIfNeeded(text)}`,
            },
          };
    case "logs":
      return {
        to: "/logs",
        search: {
          ...times,
          q:
            attribute === undefined || partial
              ? phrase(text)
              : `${quoteIfNeeded(attribute)}:${quoteIfNeeded(text)}`,
        },
      };
    case "metrics":
      return {
        to: "/metrics/explore",
        search: { ...shared, expr: `{${JSON.stringify(attribute)}=${JSON.stringify(text)}}` },
      };
  }
}

/** Words one after the other, as the search box has them. */
function phrase(text: string): string {
  return `"${text.replace(/["\\]/g, " ")}"`;
}

const ITEMS: Readonly<Record<TextPlace["signal"], readonly [string, string]>> = {
  traces: ["trace", "traces"],
  logs: ["log record", "log records"],
  metrics: ["series", "series"],
};

/** `order.id: ORD-17` and `12 traces`. */
export function placeText({ signal, attribute, text, count, hasMore }: TextPlace): {
  readonly name: string;
  readonly hint: string;
} {
  const [one, many] = ITEMS[signal];
  return {
    name: `${attribute === undefined ? "message" : plainText(attribute)}: ${plainText(text)}`,
    hint: `${formatCount(count)}${hasMore ? "+" : ""} ${count === 1 && !hasMore ? one : many}`,
  };
}
