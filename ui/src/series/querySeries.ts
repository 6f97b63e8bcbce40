import { accuracyOf, included, marked } from "../api/completeness";
import { ApiError } from "../api/http";
import type { SeriesQuery, SeriesReply, SeriesRequest } from "./seriesMessages";
import type { SeriesSet } from "./seriesSet";

interface Pending {
  resolve(set: SeriesSet): void;
  reject(error: unknown): void;
}

const pending = new Map<number, Pending>();
let worker: Worker | undefined;
let lastId = 0;

/** Runs a series query in any language; rejects with an ApiError. */
export function querySeries(
  tenant: string,
  query: SeriesQuery,
  signal: AbortSignal,
): Promise<SeriesSet> {
  const running = new Promise<SeriesSet>((resolve, reject) => {
    const id = ++lastId;
    const send = (request: SeriesRequest) => workerFor().postMessage(request);
    pending.set(id, { resolve, reject });
    signal.addEventListener("abort", () => {
      pending.delete(id);
      send({ id, query: "abort" });
      reject(signal.reason);
    });
    send({ id, tenant, query, accuracy: accuracyOf(signal) });
  });
  return included(signal, running);
}

function workerFor(): Worker {
  if (worker === undefined) {
    worker = new Worker(new URL("./series.worker.ts", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }: MessageEvent<SeriesReply>) => {
      const waiting = pending.get(data.id);
      pending.delete(data.id);
      if ("set" in data) {
        waiting?.resolve(marked(data.set, data.statistics));
      } else {
        waiting?.reject(
          new ApiError(data.httpStatus, data.message, data.requestId, data.violations),
        );
      }
    };
  }
  return worker;
}
