import type { Coverage } from "../api/changes";
import type { ServiceFigures } from "../api/red";
import { compare, type Compared } from "./comparison";
import { together } from "./durations";

/** A service's requests in the time range and in the baseline period. */
export interface ServiceRow extends Compared {
  readonly name: string;
  /** Whether it has no server or consumer spans, so that other spans count as its requests. */
  readonly isJob: boolean;
}

export function rowsOf(
  now: readonly ServiceFigures[],
  before: readonly ServiceFigures[],
  coverage: Coverage,
): ServiceRow[] {
  const earlier = new Map(before.map((one) => [one.name, [one.requests]]));
  return now.map((one) => ({
    ...compare(one.name, together([one.requests]), together(earlier.get(one.name) ?? []), coverage),
    name: one.name,
    isJob: one.isJob,
  }));
}
