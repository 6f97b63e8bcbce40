import { useNavigate, useSearch } from "@tanstack/react-router";
import { useMemo } from "react";
import { keepShared, type MetricsSearch } from "../app/search";
import type { Shape } from "../series/chartData";
import { formatIso } from "../time/format";
import type { ResolvedRange } from "../time/range";

/** The names of a page's queries; there are no more than these. */
export const LETTERS = ["A", "B", "C", "D"];

/** The page state, all of which is in the URL, and its setter. */
export function useMetricsUrl() {
  const search = useSearch({ from: "/metrics/explore" });
  const navigate = useNavigate({ from: "/metrics/explore" });
  return useMemo(() => {
    const expressions = [search.expr, search.expr2, search.expr3, search.expr4].filter(
      (one) => one !== undefined,
    );
    const change = (part: MetricsSearch) =>
      void navigate({ search: (before) => ({ ...before, ...part }) });
    const runQuery = (next: readonly string[], part: MetricsSearch = {}) => {
      const [expr, expr2, expr3, expr4] = next.map((one) => one.trim()).filter((one) => one !== "");
      change({ expr, expr2, expr3, expr4, ...part });
    };
    const shape: Shape = search.shape ?? "lines";
    return {
      expressions,
      shape,
      view: search.view,
      showsBaseline: search.usual === "on",
      shared: keepShared(search),
      runQuery,
      /** Replaces an expression, or appends one. */
      setExpression: (index: number, text: string) =>
        runQuery(Object.assign([...expressions], { [index]: text })),
      setShape: (next: Shape) => change({ shape: next === "lines" ? undefined : next }),
      setBaseline: (isOn: boolean) => change({ usual: isOn ? "on" : undefined }),
      setView: (view: MetricsSearch["view"]) => change({ view }),
      zoomTo: (range: ResolvedRange) =>
        change({ from: formatIso(range.start), to: formatIso(range.end) }),
    };
  }, [search, navigate]);
}

export type MetricsUrl = ReturnType<typeof useMetricsUrl>;
