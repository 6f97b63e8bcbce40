import { queryClockDisagreement } from "../api/clocks";
import { statisticsOf, tracked } from "../api/completeness";
import { EnvironmentClient } from "../api/environment";
import { ApiError, type HttpClient } from "../api/http";
import { queryLogs } from "../api/logql";
import { messageOf } from "../api/messageOf";
import { queryMetrics } from "../api/metrics";
import { gridEnd, readFrame, type SeriesFrame } from "../api/queried";
import { querySpanMetrics } from "../api/spanMetrics";
import type { SeriesQuery, SeriesReply, SeriesRequest } from "./seriesMessages";
import { seriesSetOf } from "./seriesSet";

/*
 * Fetches series and converts them to columns off the main thread: ten thousand series are tens of
 * megabytes of JSON.
 */

const running = new Map<number, AbortController>();

self.onmessage = async ({ data: request }: MessageEvent<SeriesRequest>) => {
  if (request.query === "abort") {
    running.get(request.id)?.abort();
    return;
  }
  const abort = new AbortController();
  running.set(request.id, abort);
  try {
    const { environment = "", bypassCache, filter } = request.query;
    const http = new EnvironmentClient(request.tenant, environment, "", bypassCache, filter);
    const { id, query, accuracy } = request;
    const frame = await tracked(
      (signal) => fetchSeries(http, query, signal),
      abort.signal,
      accuracy,
    );
    reply({ id, set: seriesSetOf(frame), statistics: statisticsOf(frame) }, [
      frame.values.buffer as ArrayBuffer,
    ]);
  } catch (error) {
    const known = error instanceof ApiError ? error : undefined;
    reply({
      id: request.id,
      httpStatus: known?.httpStatus ?? 0,
      message: messageOf(error),
      requestId: known?.requestId,
      violations: known?.violations ?? [],
    });
  } finally {
    running.delete(request.id);
  }
};

async function fetchSeries(
  http: HttpClient,
  { language, text, grid }: SeriesQuery,
  signal: AbortSignal,
): Promise<SeriesFrame> {
  switch (language) {
    case "promql":
      return queryMetrics(http, text, grid, signal);
    case "logql":
      return readFrame(
        (
          await queryLogs(
            http,
            text,
            { start: grid.start, end: gridEnd(grid) },
            grid.stepNanos,
            0,
            signal,
          )
        ).series,
        grid,
      );
    case "traceql":
      return querySpanMetrics(http, text, grid, signal);
    case "clocks":
      return queryClockDisagreement(http, text, grid, signal);
  }
}

function reply(message: SeriesReply, transfer: Transferable[] = []): void {
  self.postMessage(message, { transfer });
}
