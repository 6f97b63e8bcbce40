import { Link } from "@tanstack/react-router";
import type { Changes, PatternChange } from "../api/changes";
import { useCoverage } from "../app/pageStatus";
import type { SharedSearch } from "../app/search";
import { IfComplete } from "../controls/partial";
import { plainText, withoutColours } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import { patternSearch } from "./patternSearch";
import { distinguished } from "./patternText";
import css from "./services.module.css";

interface PatternChangesProps {
  readonly patterns: readonly PatternChange[];
  /** The service whose records were counted; empty for all. */
  readonly service: string;
  readonly shared: SharedSearch;
}

export function patternsTitle(changes: Changes | undefined): string {
  return changes?.hasLogBaseline === false
    ? "Log patterns (no baseline)"
    : "New or more frequent log patterns";
}

/** New or more frequent log patterns. Each links to its records. */
export function PatternChanges({ patterns, service, shared }: PatternChangesProps) {
  const { formatShort, ifComplete } = useFigures();
  // A sample of the baseline can lack a pattern that was rare.
  const absent = useCoverage().isEstimate ? "new or rare" : "new";
  if (patterns.length === 0) {
    return (
      <p className="text3">
        <IfComplete>No new or more frequent log patterns.</IfComplete>
      </p>
    );
  }
  const texts = distinguished(patterns.map((one) => withoutColours(one.template)));
  return (
    <ul>
      {patterns.map((one, index) => (
        <li key={one.template}>
          <Link
            to="/logs"
            search={{ ...shared, q: patternSearch(one.template, service) }}
            className={css.pattern}
            title={plainText(one.template)}
          >
            <span className={`mono ${one.isError ? "errorText" : "text2"}`}>
              {plainText(texts[index])}
            </span>
            <span className="number text3">{formatShort(one.count)}</span>
            <span className={`number ${one.isError ? "errorText" : "warnText"}`}>
              {ifComplete(
                one.countBefore === undefined
                  ? ""
                  : one.countBefore === 0
                    ? absent
                    : `×${(one.count / one.countBefore).toFixed(one.count / one.countBefore < 10 ? 1 : 0)}`,
              )}
            </span>
          </Link>
        </li>
      ))}
    </ul>
  );
}
