import { askWorker } from "./loadTrace";
import type { TraceSource } from "./source";

/** Saves a trace as OTLP JSON. The browser fetches it by itself where the request needs no header for the tenant. */
export async function downloadTrace({ http }: TraceSource, traceId: string): Promise<void> {
  const path = `/api/heliograph/v1/traces/${traceId}`;
  if (http?.tenant === "") {
    save(path, traceId);
    return;
  }
  const bytes = http
    ? await http.getBytes(`/traces/${traceId}`)
    : JSON.stringify(await askWorker("spansFromFile", { traceId, spanIds: [] }));
  const url = URL.createObjectURL(new Blob([bytes], { type: "application/json" }));
  save(url, traceId);
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

function save(url: string, traceId: string): void {
  const link = document.createElement("a");
  link.href = url;
  link.download = `${traceId}.json`;
  link.click();
}
