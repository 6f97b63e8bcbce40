import { ApiError } from "../api/http";
import type { Problem } from "./language";

/**
 * The formats in which the server reports an error's position: `position 6: …`, `1:62: …`, `parse error at line 1, col
 * 28: …`. A log search also offers a quoted query, for which the page has a button.
 */
const POSITION = /^position (\d+): ([^]*?)(?:\. To search for the text, [^]*)?$/;
const LINE_AND_COLUMN =
  /^(?:parse error at line )?(\d+)(?::|, col )(\d+): (?:parse error: )?([^]*)$/;

/** Extracts the query error from a failed request; undefined if the request failed for another reason. */
export function problemIn(error: unknown, query: string): Problem | undefined {
  const text =
    error instanceof ApiError
      ? error.violations.find((one) => one.field === "query")?.description
      : undefined;
  if (text === undefined) {
    return undefined;
  }
  const position = POSITION.exec(text);
  if (position) {
    return at(Number(position[1]), position[2], query);
  }
  const place = LINE_AND_COLUMN.exec(text);
  return place
    ? at(offsetOf(query, Number(place[1]), Number(place[2])), place[3], query)
    : { start: 0, end: query.length, message: text };
}

function at(start: number, message: string, query: string): Problem {
  const word = /^[\w.:-]+/.exec(query.slice(start))?.[0].length ?? 1;
  return { start, end: start + word, message };
}

/** Lines and columns count from 1. */
function offsetOf(query: string, line: number, column: number): number {
  const before = query.split("\n").slice(0, line - 1);
  return before.reduce((sum, one) => sum + one.length + 1, 0) + column - 1;
}
