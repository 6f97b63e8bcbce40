import {
  deleteDocument,
  freeName,
  getDocument,
  listDocuments,
  newTeam,
  putDocument,
} from "./documents";
import type { UnixNanos } from "../time/units";
import type { JobScheduleJson } from "./generated/heliograph/v1/state_pb";
import {
  readJobSchedule,
  readListJobsResponse,
  type Job,
  type JobSchedule,
} from "./generated/readers/state";
import type { HttpClient } from "./http";

export type { Job, JobSchedule };

/** A new schedule has no name, and the version 0. */
export interface SavedSchedule {
  readonly name: string;
  readonly version: number;
  readonly schedule: JobSchedule;
}

const KIND = "job-schedule";
const keyOf = (name: string) => ({ kind: KIND, owner: "", name });

export async function listJobs(
  http: HttpClient,
  service: string,
  end: UnixNanos,
  signal: AbortSignal,
) {
  const request = { service, environment: http.environment, endUnixNano: String(end) };
  return readListJobsResponse(await http.call("StateService/ListJobs", request, signal));
}

export function newSchedule(fields: JobScheduleJson): SavedSchedule {
  return { name: "", version: 0, schedule: readJobSchedule(fields) };
}

export async function getSchedule(
  http: HttpClient,
  name: string,
  signal: AbortSignal,
): Promise<SavedSchedule> {
  const { info, json } = await getDocument(http, keyOf(name), 0, signal);
  return { name, version: info.version, schedule: readJobSchedule(json as JobScheduleJson) };
}

export async function saveSchedule(http: HttpClient, { name, version, schedule }: SavedSchedule) {
  const others = name ? [] : (await listDocuments(http, KIND)).documents;
  const title = `${newTeam(http)} ${schedule.service} ${schedule.operation}`;
  const key = keyOf(
    name || freeName(title, (one) => others.some((other) => other.key.name === one)),
  );
  await putDocument(http, key, schedule, version);
}

export async function deleteSchedule(http: HttpClient, { name, version }: SavedSchedule) {
  await deleteDocument(http, keyOf(name), version);
}
