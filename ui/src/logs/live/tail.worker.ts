import { EnvironmentClient } from "../../api/environment";
import { tailLogLines } from "../../api/logql";
import { tailLogs } from "../../api/logs";
import { resumingTail } from "./resumingTail";
import { TailBatches } from "./tailBatches";
import type { TailReply, TailRequest } from "./tailMessages";

/*
 * Reads a live tail off the main thread. The page gets at most ten batches per second, each only after it has
 * acknowledged the previous one.
 */

const BATCH_MILLIS = 100;

const batches = new TailBatches();
let isTaken = true;
let isDue = true;

self.onmessage = (event: MessageEvent<TailRequest>) => {
  const request = event.data;
  if (request.kind === "taken") {
    isTaken = true;
    send();
  } else {
    void follow(request);
  }
};

async function follow({
  tenant,
  environment,
  serviceFilter,
  language,
  query,
}: Extract<TailRequest, { kind: "follow" }>): Promise<void> {
  const http = new EnvironmentClient(tenant, environment, "", false, serviceFilter);
  const tail = language === "logql" ? tailLogLines : tailLogs;
  for await (const event of resumingTail((cursor, signal) => tail(http, query, cursor, signal))) {
    if (event.kind === "part") {
      batches.add(event.part);
      send();
    } else {
      reply(event);
    }
  }
}

function send(): void {
  if (isTaken && isDue && !batches.isEmpty) {
    isTaken = false;
    isDue = false;
    setTimeout(() => {
      isDue = true;
      send();
    }, BATCH_MILLIS);
    reply({ kind: "arrived", batch: batches.take() });
  }
}

function reply(message: TailReply): void {
  self.postMessage(message);
}
