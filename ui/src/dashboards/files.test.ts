import { expect, test } from "vitest";
import { readFile } from "./files";

const TEXT = '{"title": "Köln"}';
const read = async (bytes: Buffer) =>
  (await readFile(new Blob([new Uint8Array(bytes)]))).dashboard.title;

test.each(["", "\uFEFF"])("UTF-8 and UTF-16 are read, with the mark %j", async (mark) => {
  const files = [
    Buffer.from(mark + TEXT),
    Buffer.from(mark + TEXT, "utf16le"),
    Buffer.from(mark + TEXT, "utf16le").swap16(),
  ];
  expect(await Promise.all(files.map(read))).toEqual(["Köln", "Köln", "Köln"]);
});

test("another encoding is named", async () => {
  await expect(read(Buffer.from(TEXT, "latin1"))).rejects.toThrow(
    "encoding: Latin-1, Windows-1252 or another code page",
  );
  await expect(read(Buffer.from([0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0]))).rejects.toThrow(
    "encoding: UTF-32",
  );
});
