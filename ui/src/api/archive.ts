import type { HttpClient } from "./http";

export type { ArchivedSignal } from "./generated/readers/admin";
import { readArchiveStatus, type ArchiveStatus as Archive } from "./generated/readers/admin";
export type { Archive };

/** Null on a server without an object store. */
export async function getArchive(http: HttpClient, signal?: AbortSignal): Promise<Archive | null> {
  const { archive } = await http.getJson("/status", signal);
  return archive ? readArchiveStatus(archive) : null;
}
