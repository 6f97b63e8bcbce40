import { callWorker } from "../loadTrace";
import type { FileTrace } from "./readTraceFile";

/** The traces of the files that were opened since the page was loaded; their spans are in the worker. */
const opened = new Map<string, FileTrace>();

export async function openTraceFile(file: File): Promise<readonly FileTrace[]> {
  const traces = await callWorker("openFile", { file });
  traces.forEach((trace) => opened.set(trace.traceId, trace));
  return traces;
}

export function openedTraces(): readonly FileTrace[] {
  return [...opened.values()];
}

export function isOpened(traceId: string): boolean {
  return opened.has(traceId);
}
