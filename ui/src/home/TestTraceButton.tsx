import { useMutation } from "@tanstack/react-query";
import { useNavigate, useSearch } from "@tanstack/react-router";
import { Send } from "lucide-react";
import { ApiError, type HttpClient } from "../api/http";
import { awaitSpan } from "../api/spans";
import { usePermissionError } from "../app/rights";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { ErrorMessage } from "../controls/states";
import { testTelemetry } from "./testTrace";
import css from "./home.module.css";

/** Sends a real test trace with logs and metrics through the receiver, then opens it. */
export function TestTraceButton() {
  const { http } = useSession();
  const mayIngest = usePermissionError("ingest", "") === undefined;
  const navigate = useNavigate();
  const { tenant }: SharedSearch = useSearch({ strict: false });
  const send = useMutation({
    mutationFn: () => sendTestTelemetry(http),
    // The test trace has no environment, so a selected one would hide it on the next pages.
    onSuccess: (traceId) =>
      navigate({ to: "/trace/$traceId", params: { traceId }, search: { tenant, env: undefined } }),
  });
  return (
    <div className={css.test}>
      <Button
        variant="primary"
        onClick={() => send.mutate()}
        disabled={send.isPending || !mayIngest}
      >
        <Send size={14} aria-hidden="true" />
        {send.isPending ? "Sending" : "Send test trace"}
      </Button>
      {send.error ? (
        <ErrorMessage error={send.error} />
      ) : !mayIngest ? (
        <p>
          You need the ingest permission for the whole tenant to send a test trace. An administrator
          can send one, or create a token for the commands below.
        </p>
      ) : (
        <p>
          Sends a trace with 12 spans, 6 log records and a histogram with an exemplar through the
          normal OTLP ingest path, then opens the trace. Its service names start with{" "}
          <code className="mono">heliograph-test</code>.
        </p>
      )}
    </div>
  );
}

async function sendTestTelemetry(http: HttpClient): Promise<string> {
  const telemetry = testTelemetry(Date.now(), (bytes) =>
    crypto.getRandomValues(new Uint8Array(bytes)),
  );
  await Promise.all([
    http.postOtlp("/v1/traces", telemetry.traces),
    http.postOtlp("/v1/logs", telemetry.logs),
    http.postOtlp("/v1/metrics", telemetry.metrics),
  ]);
  await untilVisible(http, telemetry.traceId, telemetry.rootSpanId);
  return telemetry.traceId;
}

/**
 * Waits until the acknowledged span is searchable, because the trace page queries its logs and
 * metrics only once.
 */
async function untilVisible(http: HttpClient, traceId: string, spanId: string): Promise<void> {
  try {
    await awaitSpan(http, traceId, spanId);
  } catch (error) {
    // If the stores lag far behind, the trace page keeps polling for the trace.
    if (!(error instanceof ApiError && (error.isNotFound || error.httpStatus === 503))) {
      throw error;
    }
  }
}
