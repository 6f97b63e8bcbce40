import type { Changes, OperationChange } from "../api/changes";
import type { TracesSearch } from "../app/search";
import { conditionText } from "../query/edit";
import { quoteIfNeeded } from "../query/syntax";
import { compare, type Compared, type Verdict } from "../services/comparison";
import { together } from "../services/durations";
import type { UnixNanos } from "../time/units";

/** An operation that regressed or improved, with the search for its traces. */
export interface Finding extends Compared {
  readonly change: OperationChange;
  /** If false, the verdict `failing` means a high error rate, not a rising one. */
  readonly hasBaseline: boolean;
  /** The search for its traces: the failed ones, or the longest. */
  readonly search: Pick<TracesSearch, "q" | "sort">;
}

const ORDER: readonly Verdict[] = ["failing", "slower", "new", "better"];

/** Fewer stored errors than this are treated as noise. */
const LASTING_ERRORS = 3;
const LASTING_SHARE = 0.02;

/** The uncertainty of an onset time, in nanoseconds. */
const ONSET_ERROR = 60_000_000_000n;

/** Whether the error rate is high, regardless of the baseline. */
const isFailing = ({ now }: OperationChange) =>
  now.errorCount * now.storedSpanCount >= LASTING_ERRORS * now.spanCount &&
  now.errorCount / now.spanCount >= LASTING_SHARE;

/**
 * Failures first, then slowdowns, each in the server's order. Omits unchanged operations, and
 * improved ones that still have a high error rate.
 */
export function findingsOf({
  operations,
  coverage,
}: Pick<Changes, "operations" | "coverage">): Finding[] {
  return operations
    .map((change): Finding => {
      const compared = compare(
        change.service,
        together([change.now]),
        together([change.before]),
        coverage,
      );
      const hasBaseline = compared.verdict !== "new" && compared.verdict !== "unknown";
      const verdict = !hasBaseline && isFailing(change) ? "failing" : compared.verdict;
      const own = `service:${quoteIfNeeded(change.service)} ${conditionText("name", change.name, false)}`;
      return {
        ...compared,
        change,
        verdict,
        hasBaseline,
        search:
          verdict === "failing"
            ? { q: `${own} status:error`, sort: undefined }
            : { q: own, sort: "-duration" },
      };
    })
    .filter(
      (one) => ORDER.includes(one.verdict) && !(one.verdict === "better" && isFailing(one.change)),
    )
    .sort((a, b) => ORDER.indexOf(a.verdict) - ORDER.indexOf(b.verdict));
}

/** Operations with a high error rate, regardless of the baseline; highest rate first. */
export function failingAsBefore({
  operations,
}: Pick<Changes, "operations">): readonly OperationChange[] {
  const share = ({ now }: OperationChange) => now.errorCount / Math.max(1, now.spanCount);
  return operations.filter(isFailing).sort((a, b) => share(b) - share(a));
}

/**
 * The earliest ongoing regression (failures take priority over slowdowns) and the number of others.
 * Of those that started at about the same time, it is the one that the server ranks first.
 */
export function firstOf(
  findings: readonly Finding[],
): { readonly finding: Finding; readonly since: UnixNanos; readonly others: number } | undefined {
  const failing = findings.filter((one) => one.verdict === "failing" && one.hasBaseline);
  const worse = (
    failing.length > 0 ? failing : findings.filter((one) => one.verdict === "slower")
  ).flatMap((finding) =>
    finding.change.worseSince === undefined ? [] : [{ finding, since: finding.change.worseSince }],
  );
  const first = worse.find((one) => worse.every(({ since }) => one.since - since < ONSET_ERROR));
  return first && { ...first, others: worse.length - 1 };
}
