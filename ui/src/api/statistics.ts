import type { QueryStatistics } from "./generated/readers/common";

export { readQueryStatistics as readStatistics } from "./generated/readers/common";

/** The cost of a query and whether its result is complete. */
export interface Statistics extends QueryStatistics {
  /** Set by the UI, and equal for an estimate and all its refinements. */
  readonly origin?: string;
}
