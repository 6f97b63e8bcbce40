import type { AccuracyJson } from "../api/generated/heliograph/v1/common_pb";
import type { TimeGrid } from "../api/queried";
import type { Statistics } from "../api/statistics";
import type { SeriesSet } from "./seriesSet";

type SeriesLanguage = "promql" | "logql" | "traceql" | "clocks";

export interface SeriesQuery {
  readonly language: SeriesLanguage;
  readonly text: string;
  readonly grid: TimeGrid;
  /** Absent or empty for all environments. */
  readonly environment?: string;
  /** See `HttpClient.filter`. */
  readonly filter?: string;
  /** Evaluates all steps, so that the statistics describe the whole query. */
  readonly bypassCache?: boolean;
}

export type SeriesRequest =
  | {
      readonly id: number;
      readonly tenant: string;
      readonly query: SeriesQuery;
      readonly accuracy?: AccuracyJson;
    }
  | { readonly id: number; readonly query: "abort" };

export type SeriesReply =
  | { readonly id: number; readonly set: SeriesSet; readonly statistics: readonly Statistics[] }
  | {
      readonly id: number;
      readonly httpStatus: number;
      readonly message: string;
      readonly requestId: string | undefined;
      readonly violations: readonly { readonly field: string; readonly description: string }[];
    };
