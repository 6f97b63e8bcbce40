import type { LoadedTrace } from "./loadedTrace";
import { spanIdOf, type Skeleton } from "./skeleton";

/** A power of two. */
const SIEVE_SIZE = 1 << 18;

/** The row of a span; -1 where the trace has no such span. Goes through the trace: for many spans take `rowsOfSpans`. */
export function rowOfSpan({ columns: { spanId } }: Skeleton, id: string): number {
  if (!isSpanId(id)) {
    return -1;
  }
  const high = parseInt(id.slice(0, 8), 16);
  const low = lowerWordOf(id);
  let at = spanId.indexOf(low);
  while (at >= 0 && (at % 2 === 1 || spanId[at + 1] !== high)) {
    at = spanId.indexOf(low, at + 1);
  }
  return at < 0 ? -1 : at / 2;
}

/** Maps span IDs to rows in one pass over the trace. Unknown IDs are omitted. */
export function rowsOfSpans(
  { columns: { spanId }, rowCount }: Skeleton,
  ids: readonly string[],
): ReadonlyMap<string, number> {
  const wanted = new Set(ids.filter(isSpanId));
  const found = new Map<string, number>();
  // Most rows are passed over by the lowest bits of their IDs.
  const sieve = new Uint8Array(SIEVE_SIZE);
  wanted.forEach((id) => (sieve[lowerWordOf(id) & (SIEVE_SIZE - 1)] = 1));
  for (let row = 0; row < rowCount && found.size < wanted.size; row++) {
    if (sieve[spanId[2 * row] & (SIEVE_SIZE - 1)] === 1) {
      const id = spanIdOf(spanId, row);
      if (wanted.has(id) && !found.has(id)) {
        found.set(id, row);
      }
    }
  }
  return found;
}

/** Whether a row is a server span that shares the ID of the client span above it, as in Zipkin. */
export function isSharedSpan(
  {
    skeleton: {
      columns: { spanId },
    },
    structure: { parent },
  }: LoadedTrace,
  row: number,
): boolean {
  const above = parent[row];
  return (
    above >= 0 &&
    spanId[2 * row] === spanId[2 * above] &&
    spanId[2 * row + 1] === spanId[2 * above + 1]
  );
}

/** The server's span below a client's with the same ID; the row itself where there is none. */
export function sharedSpanOf(trace: LoadedTrace, row: number): number {
  const { subtreeSize } = trace.structure;
  for (let child = row + 1; child < row + subtreeSize[row]; child += subtreeSize[child]) {
    if (isSharedSpan(trace, child)) {
      return child;
    }
  }
  return row;
}

function isSpanId(text: string): boolean {
  return /^[0-9a-f]{16}$/.test(text);
}

function lowerWordOf(id: string): number {
  return parseInt(id.slice(8), 16);
}
