import { useEffect, useState, useSyncExternalStore } from "react";
import type { LogRecord } from "../../api/logs";
import { SECOND, unixNanos, unixNanosOfMillis } from "../../time/units";
import type { LogSource } from "../source";
import { TailBuffer, type Tail } from "./tailBuffer";
import type { TailReply, TailRequest } from "./tailMessages";

/** The tail is open after this delay; a search then fetches the records that arrived before it opened. */
const FILL_MILLIS = 1_500;
const FILL_RECORDS = 2_000;

export interface LiveTail extends Tail {
  /** The connection error; the tail retries. */
  readonly failure: string | undefined;
  /** Pauses or resumes the display of new records. */
  readonly hold: (isHeld: boolean) => void;
}

/**
 * Tails a source's query while it is displayed.
 *
 * @param begun the newest records of the source
 */
export function useTail(source: LogSource, begun: readonly LogRecord[]): LiveTail {
  const [buffer] = useState(() => new TailBuffer(begun));
  const [failure, setFailure] = useState<string>();
  const tail = useSyncExternalStore(buffer.subscribe, buffer.snapshot);
  useEffect(() => {
    const worker = new Worker(new URL("./tail.worker.ts", import.meta.url), { type: "module" });
    const send = (request: TailRequest) => worker.postMessage(request);
    worker.onmessage = ({ data }: MessageEvent<TailReply>) => {
      if (data.kind === "arrived") {
        buffer.add(data.batch, Date.now());
        // Acknowledge after the next frame, so that a slow page applies backpressure.
        requestAnimationFrame(() => send({ kind: "taken" }));
      } else {
        setFailure(data.kind === "interrupted" ? data.message : undefined);
      }
    };
    const { tenant, environment, serviceFilter, language, query } = source;
    send({ kind: "follow", tenant, environment, serviceFilter, language, query });
    const abort = new AbortController();
    const filling = setTimeout(() => void fill(buffer, source, abort.signal), FILL_MILLIS);
    return () => {
      abort.abort();
      clearTimeout(filling);
      worker.terminate();
    };
  }, [buffer, source]);
  return { ...tail, failure, hold: buffer.hold };
}

async function fill(buffer: TailBuffer, source: LogSource, signal: AbortSignal): Promise<void> {
  const range = {
    start: unixNanos(source.range.end - BigInt(SECOND)),
    end: unixNanosOfMillis(Date.now()),
  };
  const records = await source.load(range, FILL_RECORDS, signal).catch(() => []);
  if (!signal.aborted) {
    buffer.fill(records);
  }
}
