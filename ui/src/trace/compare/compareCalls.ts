import type { CallTotals, ComparedCall } from "../../api/comparison";
import type { CallTree } from "../calls";
import type { Skeleton } from "../skeleton";

/** The calls of a trace with the dictionaries that their numbers are of. */
export interface TraceCalls {
  readonly calls: CallTree;
  readonly skeleton: Pick<Skeleton, "services" | "names">;
}

/** A call in one or both traces; -1 for the trace that lacks it. */
interface Pair {
  readonly left: number;
  readonly right: number;
  readonly depth: number;
}

/** Aligns the calls of two traces, using the same rules as the server's comparison. */
export function compareCalls(left: TraceCalls, right: TraceCalls): ComparedCall[] {
  const compared: ComparedCall[] = [];
  const waiting = pairsBelow(left, right, { left: -1, right: -1, depth: -1 });
  for (let pair = waiting.pop(); pair !== undefined; pair = waiting.pop()) {
    compared.push(comparedOf(left, right, pair));
    waiting.push(...pairsBelow(left, right, pair));
  }
  return compared;
}

/** In reverse order, ready to be taken from the end. */
function pairsBelow(left: TraceCalls, right: TraceCalls, above: Pair): Pair[] {
  const pairs = new Map<string, Pair>();
  const depth = above.depth + 1;
  const isTop = above.depth < 0;
  for (const call of isTop || above.left >= 0 ? childrenOf(left.calls, above.left) : []) {
    pairs.set(keyOf(left, call), { left: call, right: -1, depth });
  }
  for (const call of isTop || above.right >= 0 ? childrenOf(right.calls, above.right) : []) {
    const key = keyOf(right, call);
    pairs.set(key, { left: pairs.get(key)?.left ?? -1, right: call, depth });
  }
  const offset = (pair: Pair) =>
    pair.left >= 0 ? left.calls.offset[pair.left] : right.calls.offset[pair.right];
  return [...pairs.values()].sort((a, b) => offset(a) - offset(b)).reverse();
}

function childrenOf(calls: CallTree, parent: number): number[] {
  const end = parent < 0 ? calls.size.length : parent + calls.size[parent];
  const children: number[] = [];
  for (let call = parent + 1; call < end; call += calls.size[call]) {
    children.push(call);
  }
  return children;
}

function keyOf({ calls, skeleton }: TraceCalls, call: number): string {
  return JSON.stringify([
    skeleton.services[calls.service[call]],
    skeleton.names[calls.name[call]],
    calls.kind[call],
  ]);
}

function comparedOf(
  left: TraceCalls,
  right: TraceCalls,
  { left: inLeft, right: inRight, depth }: Pair,
): ComparedCall {
  const [side, call] = inLeft >= 0 ? [left, inLeft] : [right, inRight];
  return {
    depth,
    service: side.skeleton.services[side.calls.service[call]],
    name: side.skeleton.names[side.calls.name[call]],
    kind: side.calls.kind[call],
    trace: totalsOf(left.calls, inLeft),
    others: totalsOf(right.calls, inRight),
    othersCount: inRight >= 0 ? 1 : 0,
  };
}

function totalsOf(calls: CallTree, call: number): CallTotals | undefined {
  return call < 0
    ? undefined
    : {
        spanCount: calls.spanCount[call],
        errorCount: calls.errorCount[call],
        durationNanos: calls.duration[call],
        selfTimeNanos: calls.self[call],
        offsetNanos: calls.offset[call],
      };
}
