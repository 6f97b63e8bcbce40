import { ApiError, HttpClient } from "../api/http";
import { messageOf } from "../api/messageOf";
import { callsOf } from "./calls";
import { prepareTrace } from "./loadedTrace";
import { readSkeleton } from "./skeleton";
import type { TaskName, TaskReply, TaskRequest, Tasks } from "./workerTasks";

/* Runs expensive work on large traces off the main thread. Columns are transferred to the page without a copy. */

self.onmessage = async ({ data }: MessageEvent<TaskRequest>) => {
  try {
    const output = await run(data);
    reply({ id: data.id, output }, buffersIn(output));
  } catch (error) {
    const known = error instanceof ApiError ? error : undefined;
    const message = messageOf(error);
    reply(
      {
        id: data.id,
        failure: { httpStatus: known?.httpStatus ?? 0, message, requestId: known?.requestId },
      },
      [],
    );
  }
};

async function run({ task, input }: TaskRequest): Promise<Tasks[TaskName]["output"]> {
  switch (task) {
    case "load":
      return prepareTrace(
        readSkeleton(
          await new HttpClient(input.tenant).getBytes("/traces/{trace_id}/skeleton", {
            trace_id: input.traceId,
          }),
        ),
      );
    case "calls":
      return callsOf(input.skeleton, input.structure);
    // The file readers are loaded when the first file is opened.
    case "openFile":
      return (await import("./file/openFiles")).openFile(input.file);
    case "loadFromFile":
      return (await import("./file/openFiles")).loadFromFile(input.traceId);
    case "spansFromFile":
      return (await import("./file/openFiles")).spansFromFile(input.traceId, input.spanIds);
  }
}

/** The buffers of all columns, each once. */
function buffersIn(value: unknown, found = new Set<ArrayBuffer>()): ArrayBuffer[] {
  if (ArrayBuffer.isView(value)) {
    found.add(value.buffer as ArrayBuffer);
  } else if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    Object.values(value).forEach((member) => buffersIn(member, found));
  }
  return [...found];
}

function reply(message: TaskReply, transfer: Transferable[]): void {
  self.postMessage(message, { transfer });
}
