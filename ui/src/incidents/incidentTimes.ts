import type { Incident } from "../api/incidents";
import type { ResolvedRange } from "../time/range";
import { MINUTE, unixNanos, unixNanosOfMillis } from "../time/units";

const STEP = BigInt(MINUTE);
const BEFORE_MIN = 30n * STEP;
const AFTER = 5n * STEP;

/** The time ranges of an incident's page. */
export interface IncidentTimes {
  /** From the incident's start to its end, or to the present while it is open. */
  readonly during: ResolvedRange;
  /** A wider range, so that charts also show the baseline and the recovery. */
  readonly around: ResolvedRange;
}

/**
 * Returns the time ranges of an incident, whose `end` is 0 while it is open.
 *
 * A range that ended exactly now would repeat the page's queries on every clock tick, so both
 * ranges are widened to whole minutes. `around` starts earlier by the incident's length, but by at
 * least 30 minutes. It ends up to 5 minutes after a closed incident.
 *
 * Example: an incident lasted from 10:00:20 to 10:07:40. `during` is 10:00 to 10:08. `around` is
 * 09:30 to 10:10 if it is now 10:09:30, and 09:30 to 10:13 from 10:13 on.
 */
export function timesOf(
  { start, end: over }: Pick<Incident, "start" | "end">,
  nowMillis: number,
): IncidentTimes {
  const now = unixNanosOfMillis(nowMillis);
  const upTo = (time: bigint) => unixNanos(((time + STEP - 1n) / STEP) * STEP);
  const from = unixNanos((start / STEP) * STEP);

  // The browser's clock can be behind the incident's start, and the range must not be empty.
  const end = upTo(over > start ? over : now > start ? now : start + STEP);
  const length = end - from;
  const after = over > 0n ? upTo(end + AFTER < now ? end + AFTER : now > end ? now : end) : end;
  return {
    during: { start: from, end },
    around: { start: unixNanos(from - (length > BEFORE_MIN ? length : BEFORE_MIN)), end: after },
  };
}
