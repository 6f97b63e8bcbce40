/** The cost of a query and whether its result is complete. */
export {
  readQueryStatistics as readStatistics,
  type QueryStatistics as Statistics,
} from "./generated/readers/common";
