import { expect, test } from "vitest";
import { basePathOf } from "./base";

test.each([
  ["http://localhost:4319/assets/frame-1.js", ""],
  ["https://tools.example/a/helio/assets/tail.worker-1.js", "/a/helio"],
  ["https://tools.example/assets/assets/frame-1.js", "/assets"],
  ["http://localhost:5173/src/api/base.ts?t=1", ""],
])("the base path of %s is '%s'", (script, path) => {
  expect(basePathOf(script)).toBe(path);
});
