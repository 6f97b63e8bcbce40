import { keepPreviousData, useQueries, useQuery, useQueryClient } from "@tanstack/react-query";
import { useCallback } from "react";
import type { HttpClient } from "../../api/http";
import { getLogFacets } from "../../api/logFacets";
import { listLogStreams } from "../../api/logql";
import { ESTIMATED, OWN_WARNINGS } from "../../app/queries";
import { useSession } from "../../app/session";
import type { ResolvedRange } from "../../time/range";
import type { FindFacets } from "../query/searchLanguage";
import { fieldText, valuesOf, withoutValues } from "../query/terms";
import { keyOf, type LogSource } from "../source";
import { facetsOf, streamFacets, type Facet } from "./facet";

const VALUES = 12;

export interface Facets {
  readonly facets: readonly Facet[];
  readonly isStale: boolean;
  /** Whether some counts are estimated from a sample. */
  readonly isSampled: boolean;
  /** Whether the first result is still loading. */
  readonly isLoading: boolean;
}

type LoadedFacets = Facets & { readonly results: readonly unknown[] };

/** The facets by which a source's records can be filtered. */
export function useFacets(source: LogSource): LoadedFacets {
  const search = useSearchFacets(source, source.language === "search");
  const streams = useStreamFacets(source, source.language === "logql");
  return source.language === "search" ? search : streams;
}

/** @param field undefined for all */
function facetQuery(
  http: HttpClient,
  source: Pick<LogSource, "query" | "range">,
  field: string | undefined,
  values: number,
) {
  const { query, range } = source;
  return {
    queryKey: [
      "log facets",
      http.tenant,
      field,
      values,
      ...keyOf({ language: "search", query, range }),
    ],
    // The panel says when its counts are from a sample.
    meta: { ...OWN_WARNINGS, ...ESTIMATED },
    queryFn: ({ signal }: { signal: AbortSignal }) =>
      getLogFacets(
        http,
        { range, query },
        field === undefined ? [] : [fieldText(field)],
        values,
        signal,
      ),
  };
}

const SUGGESTED_VALUES = 50;

/** Fields and values of all records in a range, for the editor. Those that the panel already requested are cached. */
export function useFindFacets(range: ResolvedRange): FindFacets {
  const { http } = useSession();
  const queries = useQueryClient();
  return useCallback(
    (field) =>
      queries.fetchQuery(
        facetQuery(
          http,
          { query: "", range },
          field,
          field === undefined ? VALUES : SUGGESTED_VALUES,
        ),
      ),
    [http, queries, range],
  );
}

function useSearchFacets(source: LogSource, isEnabled: boolean): LoadedFacets {
  const { http } = useSession();
  const { query } = source;
  const all = useQuery({
    ...facetQuery(http, source, undefined, VALUES),
    enabled: isEnabled,
    placeholderData: keepPreviousData,
    structuralSharing: false,
  });
  // A field that the query narrows is counted without that, so that its other values can be added.
  const narrowed = (all.data?.facets ?? [])
    .map((one) => one.field)
    .filter((field) => valuesOf(query, field).length > 0);
  const others = useQueries({
    queries: [...new Set(narrowed)].map((field) => ({
      ...facetQuery(http, { ...source, query: withoutValues(query, field) }, field, VALUES),
      placeholderData: keepPreviousData,
      structuralSharing: false,
    })),
  });
  const found = (all.data?.facets ?? []).map((facet) => {
    const wider =
      others.flatMap((one) => one.data?.facets ?? []).find((one) => one.field === facet.field) ??
      facet;
    // A selected value may be too rare for the wider list.
    const rare = facet.values.filter(({ text }) => !wider.values.some((one) => one.text === text));
    return { ...wider, values: [...wider.values, ...rare] };
  });
  return {
    facets: facetsOf(found, query),
    isStale: all.isPlaceholderData,
    isLoading: all.isLoading,
    results: [all, ...others].map((one) => one.data),
    isSampled: [all, ...others].some((one) => (one.data?.sampledRecords ?? 0) > 0),
  };
}

function useStreamFacets(source: LogSource, isEnabled: boolean): LoadedFacets {
  const { http } = useSession();
  const { query, range } = source;
  const streams = useQuery({
    queryKey: ["log streams", http.tenant, ...keyOf({ ...source, query: "" })],
    enabled: isEnabled,
    queryFn: ({ signal }) => listLogStreams(http, "", range, signal),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
  return {
    facets: streamFacets(streams.data ?? [], query),
    isStale: streams.isPlaceholderData,
    isLoading: streams.isLoading,
    results: [streams.data],
    isSampled: false,
  };
}
