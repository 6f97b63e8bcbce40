import { expect, test } from "vitest";
import { listContents } from "./documentContents";
import type { HttpClient } from "./http";

test("only a document without content in the list needs its own request", async () => {
  const methods: string[] = [];
  const call = (method: string) => {
    methods.push(method);
    return Promise.resolve({ documents: [{ json: "1" }, { json: "2" }, {}], json: "3" });
  };
  const all = await listContents({ call } as unknown as HttpClient, "alert-silence");
  expect(all.map(({ json }) => json)).toEqual([1, 2, 3]);
  expect(methods).toEqual(["DocumentService/ListDocuments", "DocumentService/GetDocument"]);
});
