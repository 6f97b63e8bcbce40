import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Fragment } from "react";
import { isPartial } from "../../api/completeness";
import { getLogPatterns, type LogPattern } from "../../api/logFacets";
import { SEVERITY_RANGES } from "../../api/logs";
import { BasedOn } from "../../app/pageStatus";
import { ESTIMATED } from "../../app/queries";
import { useSession } from "../../app/session";
import { Figure } from "../../controls/Figure";
import { NoResults, UnreadRects } from "../../controls/partial";
import { plainText, withoutColours } from "../../controls/plainText";
import { Failure, LoadingBar } from "../../controls/states";
import { VirtualRows } from "../../rows/VirtualRows";
import { formatCount, formatPercent, formatShort } from "../../time/format";
import { selectorOf } from "../query/selector";
import { keyOf, type LogSource } from "../source";
import { WILDCARD } from "./patternQuery";
import css from "./patterns.module.css";

const PATTERNS = 500;
const BUCKETS = 40;

interface LogPatternsProps {
  readonly source: LogSource;
  readonly choose: (template: string) => void;
}

/** The kinds of messages among the matching records, the most frequent first. */
export function LogPatterns({ source, choose }: LogPatternsProps) {
  const { http } = useSession();
  const isLogql = source.language === "logql";
  const query = isLogql ? selectorOf(source.query) : source.query;
  const result = useQuery({
    queryKey: ["log patterns", http.tenant, ...keyOf(source)],
    queryFn: ({ signal }) =>
      getLogPatterns(http, { range: source.range, query, isLogql }, PATTERNS, BUCKETS, signal),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
  if (result.error) {
    return <Failure what="The patterns could not be loaded" query={result} />;
  }
  if (!result.data) {
    return <LoadingBar on />;
  }
  const { patterns, kinds, total } = result.data;
  if (patterns.length === 0) {
    return (
      <NoResults title="No patterns">
        <p>No matching record has a message.</p>
      </NoResults>
    );
  }
  const isComparable = !isPartial(result.data) && patterns.some(isOfFirstHalf);
  return (
    <BasedOn results={[result.data]}>
      <LoadingBar on={result.isFetching} />
      <div className={css.head}>
        <span className="number">Records</span>
        <span className="number">Share</span>
        <span>Over time</span>
        <span />
        <span>Pattern ({WILDCARD} marks variable parts)</span>
      </div>
      <VirtualRows
        label="Patterns"
        count={patterns.length + (kinds > patterns.length ? 1 : 0)}
        renderRow={(index) =>
          index < patterns.length ? (
            <PatternRow
              key={index}
              pattern={patterns[index]}
              total={total}
              choose={choose}
              isComparable={isComparable}
            />
          ) : (
            <p key="rest" className={css.rest}>
              {formatCount(kinds - patterns.length)} less frequent patterns are not shown
            </p>
          )
        }
      />
    </BasedOn>
  );
}

interface PatternRowProps {
  readonly pattern: LogPattern;
  readonly total: number;
  readonly choose: (template: string) => void;
  /** Whether anything was written in the first half of the range: else everything would be new. */
  readonly isComparable: boolean;
}

function isOfFirstHalf({ timeCounts }: LogPattern): boolean {
  return (
    timeCounts.length < 2 ||
    timeCounts.slice(0, Math.floor(timeCounts.length / 2)).some((count) => count > 0)
  );
}

function PatternRow({ pattern, total, choose, isComparable }: PatternRowProps) {
  const isNew = isComparable && !isOfFirstHalf(pattern);
  const worst =
    SEVERITY_RANGES.findLast((_, index) => (pattern.severityCounts[index] ?? 0) > 0) ??
    "unspecified";
  return (
    <button
      type="button"
      className={css.pattern}
      data-severity={worst}
      onClick={() => choose(pattern.template)}
      title="Show these records"
    >
      <span className="number">
        <Figure value={pattern.count} format={formatShort} />
      </span>
      <span className="number text3">
        <Figure
          value={pattern.count / total}
          format={(one) => formatPercent(one, 1)}
          isCount={false}
        />
      </span>
      <Counts counts={pattern.timeCounts} />
      <span>{isNew && <small className="warnText">new</small>}</span>
      <span className="mono cut">
        {withoutColours(pattern.template)
          .split(WILDCARD)
          .map((part, index) => (
            <Fragment key={index}>
              {index > 0 && <i>{WILDCARD}</i>}
              {plainText(part.replace(/\s+/g, " "))}
            </Fragment>
          ))}
      </span>
    </button>
  );
}

/** Counts by time as small bars; the highest one fills the height. */
function Counts({ counts }: { readonly counts: readonly number[] }) {
  const most = Math.max(1, ...counts);
  const bars = counts
    .map((count, index) =>
      count === 0 ? "" : `M${index * 3} 16v${-Math.max(1, Math.round((14 * count) / most))}`,
    )
    .join("");
  return (
    <svg
      width={counts.length * 3}
      height={16}
      viewBox={`-1 0 ${counts.length * 3} 16`}
      aria-hidden="true"
    >
      <UnreadRects />
      <path d={bars} strokeWidth={2} />
    </svg>
  );
}
