import { useState } from "react";
import { Button } from "../controls/Button";
import settings from "../controls/sections.module.css";
import { formatCount, formatPercent } from "../time/format";
import css from "./usage.module.css";

const FIRST_ROWS = 10;

interface TableProps<T> {
  readonly name: string;
  /** Header cells. */
  readonly head: React.ReactNode;
  readonly rows: readonly T[];
  /** The total number of rows, if the server truncated the list. */
  readonly count?: number;
  readonly children: (row: T) => React.ReactNode;
}

/**
 * Initially shows only the first rows. Scrolls horizontally, also by keyboard, in a narrow window.
 */
export function Table<T>({ name, head, rows, count = rows.length, children }: TableProps<T>) {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? rows : rows.slice(0, FIRST_ROWS);
  return (
    <>
      <div className={css.wide} tabIndex={0} role="group" aria-label={name}>
        <table className={settings.table}>
          <thead>
            <tr>{head}</tr>
          </thead>
          <tbody>{shown.map(children)}</tbody>
        </table>
      </div>
      {count > FIRST_ROWS && (
        <div className={css.more}>
          <span>
            {formatCount(shown.length)} of {formatCount(count)}
          </span>
          <Button variant="ghost" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
            {isWhole ? "Show fewer" : "Show more"}
          </Button>
        </div>
      )}
    </>
  );
}

export function Share({
  part,
  whole,
  isNear = false,
}: {
  readonly part: number;
  readonly whole: number;
  readonly isNear?: boolean;
}) {
  const style = {
    "--share": `${whole === 0 ? 0 : Math.min(100, (100 * part) / whole)}%`,
  } as React.CSSProperties;
  return (
    <span className={`${css.share} ${isNear ? `${css.near} warnText` : ""}`}>
      {formatPercent(part, whole)}
      <i style={style} />
    </span>
  );
}
