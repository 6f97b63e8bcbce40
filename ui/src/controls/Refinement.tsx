import { useQueryClient, type Query } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { messageOf } from "../api/messageOf";
import { usePageStatus } from "../app/pageStatus";
import { estimatedQueries, estimatesOf, isRefinable, refine } from "../app/refine";
import { useSession } from "../app/session";
import { usePageVisible } from "../app/usePageVisible";
import { plainText } from "./plainText";
import css from "./controls.module.css";

/** A page that the user leaves or changes at once costs no exact scan. */
const FIRST_DELAY_MILLIS = 2_000;
const DELAY_MILLIS = 100;
const AUTOMATIC_MILLIS = 30_000;

/** `automatic` ends after some time, and runs no exact query. The user chooses `toEnd`. */
type Mode = "automatic" | "toEnd" | "paused";

/** Refines the page's estimates, and shows the progress. An automatic refresh keeps the mode. */
export default function Refinement() {
  return <Progress key={useSession().clock.refreshes} />;
}

function Progress() {
  const { queries, isRunning, failure, setMode } = useRefinement();
  const { range } = useSession();
  if (queries.length === 0) {
    return null;
  }
  const refinable = queries.filter(isRefinable);
  const exact = refinable
    .flatMap(estimatesOf)
    .filter((one) => one.estimate?.refinable)
    .map(({ covered }) => Number(covered.end - covered.start));
  const percent = Math.min(
    99,
    Math.floor((100 * Math.min(...exact)) / Number(range.end - range.start)),
  );
  const [running, waiting, start] =
    refinable.length > 0
      ? ["Refining", "Paused", "Continue to the exact result"]
      : ["Running the exact query", "", "Run the exact query"];
  const state = isRunning
    ? running
    : failure
      ? `The estimate is kept, because refining it failed: ${plainText(failure)}`
      : waiting;
  return (
    <span className={css.refinement}>
      {refinable.length > 0 && (
        <span
          role="meter"
          aria-label="Exact share of the time range"
          aria-valuenow={percent}
          title={`The newest ${percent} % of the time range are exact`}
          className={css.progress}
          style={{ "--exact": `${percent}%` } as React.CSSProperties}
        />
      )}
      <span role="status" title={state} className={failure && !isRunning ? "cut warnText" : "cut"}>
        {state}
      </span>
      <button type="button" onClick={() => setMode(isRunning ? "paused" : "toEnd")}>
        {isRunning ? "Stop" : failure ? "Retry" : start}
      </button>
    </span>
  );
}

/** Runs one round at a time. Any other request of the page cancels it, and is answered first. */
function useRefinement() {
  const { isLoading } = usePageStatus();
  const { clock } = useSession();
  const isVisible = usePageVisible();
  const queries = estimatedQueries(useQueryClient().getQueryCache());
  const [mode, setMode] = useState<Mode>("automatic");
  const [failures, setFailures] = useState<ReadonlyMap<Query, string>>(new Map());
  const [rounds, setRounds] = useState(0);
  const startMillis = useRef<number>(undefined);
  const open = mode === "paused" ? [] : queries.filter((one) => !failures.has(one));
  const next = open.find(isRefinable) ?? (mode === "toEnd" ? open.at(0) : undefined);
  const query = isLoading || !isVisible ? undefined : next;
  useEffect(() => {
    if (!query) {
      return undefined;
    }
    const abort = new AbortController();
    // The server keeps nothing of a cancelled exact query, so automatic refreshes wait for it.
    const resume = isRefinable(query) ? undefined : clock.pause();
    const run = async () => {
      startMillis.current ??= performance.now();
      if (mode === "automatic" && performance.now() - startMillis.current > AUTOMATIC_MILLIS) {
        setMode("paused");
        return;
      }
      await refine(query, abort.signal).catch(
        (error: unknown) =>
          abort.signal.aborted || setFailures((all) => new Map(all).set(query, messageOf(error))),
      );
      if (!abort.signal.aborted) {
        setRounds(rounds + 1);
      }
    };
    const isFirst = mode === "automatic" && startMillis.current === undefined;
    const timer = setTimeout(() => void run(), isFirst ? FIRST_DELAY_MILLIS : DELAY_MILLIS);
    return () => {
      clearTimeout(timer);
      abort.abort();
      resume?.();
    };
  }, [query, mode, rounds, clock]);
  return {
    queries,
    isRunning: next !== undefined,
    failure: queries.map((one) => failures.get(one)).find(Boolean),
    setMode: (chosen: Mode) => {
      setMode(chosen);
      setFailures(new Map());
    },
  };
}
