import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";

const CLIENT = resolve(import.meta.dirname, "../../../clients/javascript");

/** Whether the application's libraries are installed. */
export const hasCheckout = existsSync(join(CLIENT, "node_modules"));

interface CheckoutRun {
  readonly tenant: string;
  readonly version: string;
  readonly secondsAgo: number;
  readonly successes?: number;
  /** In the format of OTEL_RESOURCE_ATTRIBUTES. */
  readonly resource?: string;
}

/** Runs `checkout.js`, which uses the OpenTelemetry SDK. Its comment states the ground truth. */
export async function runCheckout(run: CheckoutRun): Promise<void> {
  await promisify(execFile)(
    process.execPath,
    [join(CLIENT, "checkout.js"), run.version, `${run.secondsAgo}`, `${run.successes ?? 0}`],
    {
      env: {
        OTEL_EXPORTER_OTLP_ENDPOINT: process.env.HELIOGRAPH_URL,
        OTEL_EXPORTER_OTLP_PROTOCOL: "http/protobuf",
        OTEL_EXPORTER_OTLP_HEADERS: `x-scope-orgid=${run.tenant}`,
        OTEL_RESOURCE_ATTRIBUTES: run.resource,
      },
    },
  );
}
