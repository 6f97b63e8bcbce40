import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { marked } from "../api/completeness";
import { listDependencies } from "../api/dependencies";
import { listServiceFigures } from "../api/red";
import { useSession } from "../app/session";
import { nodeId } from "./graph";
import { trendGrid, trendsOf } from "./trends";

/**
 * The sparklines in the session's range, by {@link nodeId}.
 *
 * @param shown the names of the rows on the page; undefined for all
 */
export function useTrends(
  subjects: "services" | "dependencies",
  shown: readonly string[] | undefined,
) {
  const { http, range, key } = useSession();
  const names = shown?.toSorted();
  return useQuery({
    queryKey: ["trends", subjects, names, ...key],
    enabled: names?.length !== 0,
    queryFn: async ({ signal }) => {
      const grid = trendGrid(range);
      const list = subjects === "services" ? listServiceFigures : listDependencies;
      const found = await list(http, { ...grid, names }, signal);
      const all = "services" in found ? found.services : found.dependencies;
      // A row gets only its own trends, so each has the mark.
      return new Map(
        all.map((one) => [
          "node" in one ? nodeId(one.node) : one.name,
          marked(trendsOf(one.steps, grid), [found.statistics]),
        ]),
      );
    },
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
}
