import { download, downloadUrl } from "../app/download";
import { callWorker } from "./loadTrace";
import type { TraceSource } from "./source";

/** Saves a trace as OTLP JSON. The browser fetches it by itself where the request needs no header for the tenant. */
export async function downloadTrace({ http }: TraceSource, traceId: string): Promise<void> {
  const path = `/api/heliograph/v1/traces/${traceId}`;
  if (http?.tenant === "") {
    downloadUrl(`${traceId}.json`, path);
    return;
  }
  const bytes = http
    ? await http.getBytes("/traces/{trace_id}", { trace_id: traceId })
    : JSON.stringify(await callWorker("spansFromFile", { traceId, spanIds: [] }));
  download(`${traceId}.json`, "application/json", bytes);
}
