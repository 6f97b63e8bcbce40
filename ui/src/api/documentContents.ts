import { getDocument, LISTED_MAX, type Document } from "./documents";
import { readDocumentInfo } from "./generated/readers/document";
import { ApiError, type HttpClient } from "./http";

/** The shared documents of a kind with their contents. Only those that the list omits need a request of their own. */
export async function listContents(
  http: HttpClient,
  kind: string,
  signal?: AbortSignal,
): Promise<Document[]> {
  const list = (includeJson?: true) =>
    http.call("DocumentService/ListDocuments", { kind, limit: LISTED_MAX, includeJson }, signal);
  const { documents = [] } = await list(true).catch((error: unknown) =>
    // During a rolling upgrade, the request can reach a server that rejects the field.
    error instanceof ApiError && error.httpStatus === 400 ? list() : Promise.reject(error),
  );
  return Promise.all(
    documents.map(async (one) => {
      const info = readDocumentInfo(one);
      return one.json
        ? { info, json: JSON.parse(one.json) as unknown }
        : getDocument(http, info.key, 0, signal);
    }),
  );
}
