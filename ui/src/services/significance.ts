// The browser compares ranges and versions that the user chooses, for which the server has no state.
// It uses the test and the minimums of the server's `Share` and `Measure`; change them together.

/** A fraction that was observed in a sample. */
interface Share {
  readonly share: number;
  readonly samples: number;
}

/** Corresponds to four standard deviations, because a page runs many tests on every refresh. */
const G_MIN = 16;

/** Whether a share exceeds another by more than chance: a G-test, which is valid for small counts. */
export function isHigher(one: Share, other: Share): boolean {
  const pooled =
    (one.share * one.samples + other.share * other.samples) / (one.samples + other.samples);
  const term = (seen: number, expected: number) =>
    seen > 0 ? seen * Math.log(seen / expected) : 0;
  const deviance = ({ share, samples }: Share) =>
    2 * samples * (term(share, pooled) + term(1 - share, 1 - pooled));
  return one.share > other.share && deviance(one) + deviance(other) >= G_MIN;
}

const ERRORS_MIN = 3;
const ERROR_FACTOR = 2;
/** As a fraction of all calls. */
const ERROR_RISE_MIN = 0.002;

/** Whether an error ratio has at least doubled, and not by chance. */
export function hasMoreErrors(now: Share, usual: Share): boolean {
  return (
    Math.round(now.share * now.samples) >= ERRORS_MIN &&
    now.share >= Math.max(ERROR_FACTOR * usual.share, usual.share + ERROR_RISE_MIN) &&
    isHigher(now, usual)
  );
}
