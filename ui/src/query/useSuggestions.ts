import { keepPreviousData, useQuery } from "@tanstack/react-query";
import {
  listAttributeKeys,
  listAttributeValues,
  type KnownValue,
  type ValueSource,
} from "../api/traces";
import { BACKGROUND, COMPLETIONS } from "../app/queries";
import { useSession } from "../app/session";
import {
  levelOf,
  rank,
  suggestKeys,
  suggestValues,
  type CompletionPlace,
  type Suggestion,
} from "./completion";
import { INTRINSICS, KINDS, STATUSES } from "./filter";
import type { Language } from "./traceQuery";
import { sourceOf, suggestConstants, suggestFields } from "./traceqlCompletion";

/** Completions for a place in the query; keys and values come from the server once and are kept. */
export function useSuggestions(
  language: Language,
  place: CompletionPlace,
  enabled: boolean,
): readonly Suggestion[] {
  const { http, range, key: sessionKey } = useSession();
  const keys = useQuery({
    queryKey: ["attribute keys", ...sessionKey],
    queryFn: ({ signal }) => listAttributeKeys(http, range, signal),
    enabled: enabled && place.kind === "key",
    placeholderData: keepPreviousData,
    meta: COMPLETIONS,
  });
  const source = place.kind === "value" ? valueSource(language, place.key) : undefined;
  const fixed = source && "intrinsic" in source ? FIXED[source.intrinsic] : undefined;
  const contains = source === undefined ? "" : place.prefix.replace(/^["`]/, "");
  const values = useQuery({
    queryKey: ["attribute values", source, contains, ...sessionKey],
    queryFn: ({ signal }) =>
      source ? listAttributeValues(http, { source, contains, range }, signal) : [],
    enabled: enabled && source !== undefined && fixed === undefined,
    placeholderData: keepPreviousData,
    meta: BACKGROUND,
  });
  if (!enabled) {
    return [];
  }
  switch (place.kind) {
    case "word":
      return rank(place.words, place.prefix);
    case "key":
      return (language === "filter" ? suggestKeys : suggestFields)(place.prefix, keys.data ?? []);
    case "value": {
      const known = fixed ?? (source ? (values.data ?? []) : []);
      return language === "filter"
        ? suggestValues(place.prefix, known)
        : suggestConstants(place.prefix, place.key, known);
    }
  }
}

const words = (list: readonly string[]): readonly KnownValue[] =>
  list.map((text) => ({ text, type: "str", count: 0 }));
const FIXED: Readonly<Record<string, readonly KnownValue[]>> = {
  status: words(STATUSES),
  kind: words(KINDS),
};

/** Fields whose values come as a list: the others are numbers or identifiers. */
const LISTED: ReadonlySet<string> = new Set([
  "service",
  "name",
  "status",
  "kind",
  "status_message",
  "event_name",
  "scope_name",
  "scope_version",
]);

function valueSource(language: Language, key: string): ValueSource | undefined {
  if (language === "traceql") {
    return sourceOf(key);
  }
  const intrinsic = INTRINSICS[key];
  return intrinsic === undefined ? levelOf(key) : LISTED.has(intrinsic) ? { intrinsic } : undefined;
}
