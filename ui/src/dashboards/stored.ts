import {
  deleteDocument,
  freeName,
  getDocument,
  listDocuments,
  listVersions,
  putDocument,
  type DocumentKey,
  type Documents,
  type DocumentVersion,
} from "../api/documents";
import { ApiError, type HttpClient } from "../api/http";
import { isGrafana } from "./grafana/isGrafana";
import { readDashboard, type Dashboard } from "./model";

const KIND = "dashboard";

/** A version of a dashboard as the server has it. */
export interface StoredDashboard {
  readonly info: DocumentVersion;
  /** Undefined if this version is a tombstone. */
  readonly dashboard: Dashboard | undefined;
  /** Unsupported features skipped when converting from Grafana. */
  readonly leftOut: readonly string[];
}

function keyOf(name: string): DocumentKey {
  return { kind: KIND, name, owner: "" };
}

export function listDashboards(http: HttpClient, signal?: AbortSignal): Promise<Documents> {
  return listDocuments(http, KIND, "", signal);
}

export function listDashboardVersions(
  http: HttpClient,
  name: string,
  signal?: AbortSignal,
): Promise<DocumentVersion[]> {
  return listVersions(http, keyOf(name), signal);
}

/**
 * @param version 0 for the newest
 * @returns null where there never was one
 */
export async function loadDashboard(
  http: HttpClient,
  name: string,
  version = 0,
  signal?: AbortSignal,
): Promise<StoredDashboard | null> {
  try {
    const { info, json } = await getDocument(http, keyOf(name), version, signal);
    return {
      info,
      ...(info.deleted ? { dashboard: undefined, leftOut: [] } : await dashboardOf(json)),
    };
  } catch (error) {
    if (!(error instanceof ApiError && error.isNotFound)) {
      throw error;
    }
    const [newest] = version === 0 ? await listDashboardVersions(http, name, signal) : [];
    return newest === undefined ? null : { info: newest, dashboard: undefined, leftOut: [] };
  }
}

/** A dashboard of either form. Throws DashboardError. */
export async function dashboardOf(
  json: unknown,
): Promise<{ readonly dashboard: Dashboard; readonly leftOut: readonly string[] }> {
  return isGrafana(json)
    ? (await import("./grafana/fromGrafana")).importGrafana(json)
    : { dashboard: readDashboard(json), leftOut: [] };
}

/** @param base the version that is changed: if there is a later one, the call fails as a conflict */
export async function saveDashboard(
  http: HttpClient,
  name: string,
  dashboard: Dashboard,
  base: number,
): Promise<StoredDashboard> {
  return { info: await putDocument(http, keyOf(name), dashboard, base), dashboard, leftOut: [] };
}

/** Saves a new dashboard under an unused name. */
export async function createDashboard(
  http: HttpClient,
  dashboard: Dashboard,
  wanted = dashboard.title,
): Promise<StoredDashboard> {
  const taken = new Set((await listDashboards(http)).documents.map((one) => one.key.name));
  for (;;) {
    const name = freeName(wanted, (one) => taken.has(one));
    try {
      return await saveDashboard(http, name, dashboard, 0);
    } catch (error) {
      if (!(error instanceof ApiError && error.isConflict)) {
        throw error;
      }
      // A concurrent request took this name.
      taken.add(name);
    }
  }
}

/** The server erases the versions, so the result has the content for {@link undoDeletion}. */
export async function deleteDashboard(http: HttpClient, { key, version }: DocumentVersion) {
  const { json } = await getDocument(http, key, version);
  return { ...(await deleteDocument(http, key, version)), json: json as object };
}

export function undoDeletion(
  http: HttpClient,
  { key, version, json }: Awaited<ReturnType<typeof deleteDashboard>>,
): Promise<DocumentVersion> {
  return putDocument(http, key, { ...json, team: undefined }, version);
}

/** Makes an earlier version the newest again, as it was except for its owner. */
export async function restoreDashboard(
  http: HttpClient,
  name: string,
  version: number,
  base: number,
): Promise<DocumentVersion> {
  const { json } = await getDocument(http, keyOf(name), version);
  return putDocument(http, keyOf(name), { ...(json as object), team: undefined }, base);
}
