import { knownIdentity } from "./identity";
import { newOwner } from "./scope";
import {
  readDocumentInfo,
  readListDocumentsResponse,
  type DocumentInfo as DocumentVersion,
  type DocumentKey,
  type ListDocumentsResponse as Documents,
} from "./generated/readers/document";
import { ApiError, type HttpClient, type RequestOf, type ResponseOf, type UnaryRpc } from "./http";

export type { DocumentKey, Documents, DocumentVersion };

export interface Document {
  readonly info: DocumentVersion;
  readonly json: unknown;
}

/** @param version 0 for the newest */
export async function getDocument(
  http: HttpClient,
  key: DocumentKey,
  version = 0,
  signal?: AbortSignal,
): Promise<Document> {
  const { info, json } = await http.call(
    "DocumentService/GetDocument",
    { key, version: String(version) },
    signal,
  );
  return { info: readDocumentInfo(info), json: JSON.parse(json || "null") };
}

export const LISTED_MAX = 10_000;

/** The documents of a kind: those of the whole tenant, and those of an owner if there is one. */
export async function listDocuments(
  http: HttpClient,
  kind: string,
  owner = "",
  signal?: AbortSignal,
): Promise<Documents> {
  const request = { kind, owner, limit: LISTED_MAX };
  return readListDocumentsResponse(
    await http.call("DocumentService/ListDocuments", request, signal),
  );
}

/** The versions of a document that are retained, newest first; none where there never was one. */
export async function listVersions(
  http: HttpClient,
  key: DocumentKey,
  signal?: AbortSignal,
): Promise<DocumentVersion[]> {
  try {
    const { versions } = await http.call("DocumentService/ListDocumentVersions", { key }, signal);
    return (versions ?? []).map(readDocumentInfo);
  } catch (error) {
    if (error instanceof ApiError && error.isNotFound) {
      return [];
    }
    throw error;
  }
}

/** @param base the version that is changed, 0 for a new document: if there is a later one, the call fails as a conflict */
export async function putDocument(
  http: HttpClient,
  key: DocumentKey,
  json: object,
  base: number,
): Promise<DocumentVersion> {
  const team = base === 0 && key.owner === "" && key.kind !== "retention-rule" && newTeam(http);
  const request = {
    key,
    json: JSON.stringify(team ? { team, ...json } : json),
    baseVersion: String(base),
  };
  return readDocumentInfo((await change(http, "DocumentService/PutDocument", request)).info);
}

/**
 * The team that gets new documents; empty for none. Names start with it, because those of other
 * teams' documents are taken but not listed.
 */
export function newTeam(http: HttpClient): string {
  return newOwner(knownIdentity(), http.tenant);
}

/** @returns the tombstone version, from which the document can be restored */
export async function deleteDocument(
  http: HttpClient,
  key: DocumentKey,
  base: number,
): Promise<DocumentVersion> {
  const request = { key, baseVersion: String(base) };
  return readDocumentInfo((await change(http, "DocumentService/DeleteDocument", request)).info);
}

const TRIES = 3;

/** Retries if the response was lost. The server deduplicates changes by ID. */
export async function change<Rpc extends UnaryRpc>(
  http: HttpClient,
  method: Rpc,
  request: RequestOf<Rpc>,
): Promise<ResponseOf<Rpc>> {
  const requestId = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) =>
    byte.toString(16).padStart(2, "0"),
  ).join("");
  for (let tries = 1; ; tries++) {
    try {
      return await http.call(method, { ...request, requestId });
    } catch (error) {
      const isLost =
        error instanceof ApiError && (error.httpStatus === 0 || error.httpStatus >= 502);
      if (!isLost || tries === TRIES) {
        throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, 300 * tries));
    }
  }
}

const NAME_MAX = 100;

/** A unique document name, derived from the title. */
export function freeName(title: string, isTaken: (name: string) => boolean): string {
  const plain =
    title
      .normalize("NFKD")
      .toLowerCase()
      .replace(/\p{M}/gu, "")
      .replace(/[^a-z0-9]+/g, "-")
      .slice(0, NAME_MAX)
      .replace(/^-|-$/g, "") || "untitled";
  for (let number = 1; ; number++) {
    const name = number === 1 ? plain : `${plain}-${number}`;
    if (!isTaken(name)) {
      return name;
    }
  }
}
