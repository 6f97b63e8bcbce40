import { expect, test } from "vitest";
import { driftText, limitText, smallestText } from "./healthText";

test("limits are said by how much stronger signs have to be", () => {
  expect([1, 1.5, 0.5, 0].map((limit) => limitText({ limit }))).toEqual([
    "usual",
    "1.5 times stronger",
    "2 times weaker",
    "usual",
  ]);
});

test("what can be found is said as far as it is known", () => {
  expect(smallestText({ smallestErrorShare: 0.021, smallestSlowdown: 1.84 })).toBe(
    "errors from 2.1 %, calls 1.8 times longer",
  );
  expect(smallestText({ smallestErrorShare: 0, smallestSlowdown: 0 })).toBe("not known yet");
});

test("a service that got harder to foresee has changed", () => {
  expect(driftText({ relearning: "", loss: 2, earlierLoss: 1 })).toBe("has changed");
  expect(driftText({ relearning: "", loss: 1, earlierLoss: 1 })).toBe("as before");
  expect(driftText({ relearning: "sampling changed", loss: 1, earlierLoss: 1 })).toBe(
    "learns anew: sampling changed",
  );
  expect(driftText({ relearning: "", loss: 1, earlierLoss: 0 })).toBe("");
});
