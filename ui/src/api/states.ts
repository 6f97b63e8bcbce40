import type { UnixNanos } from "../time/units";
import {
  readListStatesResponse,
  readStateFigures,
  type StateFigures,
  type SubjectState,
} from "./generated/readers/state";
import type { HttpClient } from "./http";
import { enumJson } from "./wire";

/** The server's state of a service, operation or dependency. Only this decides what is shown in red. */
export interface Health extends SubjectState {
  readonly current: StateFigures;
}
export type HealthState = Health["state"];
export type Subjects = "services" | "operations" | "dependencies";

/** Without an operation, accepts the service's current state as its baseline. */
export async function correctState(
  http: HttpClient,
  service: string,
  operation?: { readonly name: string; readonly isWork: boolean },
) {
  const correction = operation
    ? {
        service,
        operation: operation.name,
        treatment: enumJson("TREATMENT_", operation.isWork ? "work" : "ignored"),
      }
    : { service, environment: http.environment };
  await http.call("StateService/CorrectState", { correction });
}

/** The most urgent first. An empty `service` selects all, and a list several services. */
export async function listStates(
  http: HttpClient,
  subjects: Subjects,
  service: string | readonly string[],
  end: UnixNanos,
  signal: AbortSignal,
  withCallers: boolean,
) {
  const request = {
    subjects: enumJson("SUBJECTS_", subjects),
    ...(typeof service === "string" ? { service } : { services: [...service] }),
    endUnixNano: String(end),
    omitFailingCallers: !withCallers,
  };
  const { states, statistics } = readListStatesResponse(
    await http.call("StateService/ListStates", request, signal),
  );
  return {
    states: states.map((one): Health => ({ ...one, current: one.current ?? readStateFigures({}) })),
    statistics,
  };
}
