import { getDocument, LISTED_MAX, type Document } from "./documents";
import { readDocumentInfo } from "./generated/readers/document";
import type { HttpClient } from "./http";

/** The shared documents of a kind with their contents. Only those that the list omits need a request of their own. */
export async function listContents(
  http: HttpClient,
  kind: string,
  signal?: AbortSignal,
): Promise<Document[]> {
  const request = { kind, limit: LISTED_MAX, includeJson: true };
  const { documents = [] } = await http.call("DocumentService/ListDocuments", request, signal);
  return Promise.all(
    documents.map(async (one) => {
      const info = readDocumentInfo(one);
      return one.json
        ? { info, json: JSON.parse(one.json) as unknown }
        : getDocument(http, info.key, 0, signal);
    }),
  );
}
