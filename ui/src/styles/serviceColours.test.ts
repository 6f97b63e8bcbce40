import { expect, test, vi } from "vitest";
import { colourPlace, coloursOf, SERVICE_COLOURS, serviceColour } from "./serviceColours";

const names = Array.from({ length: SERVICE_COLOURS + 4 }, (_, index) => `service-${index}`);

test("a service keeps its colour, and no two share one while there are others", () => {
  const first = names.slice(0, SERVICE_COLOURS).map(colourPlace);
  expect(new Set(first).size).toBe(SERVICE_COLOURS);
  names.forEach(colourPlace);
  expect(names.slice(0, SERVICE_COLOURS).map(colourPlace)).toEqual(first);
  expect(serviceColour(names[0])).toBe(`var(--svc-${first[0] + 1})`);
});

test("two open tabs agree on colours, whichever services each shows first", async () => {
  const items = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
  });
  const openTab = () => (vi.resetModules(), import("./serviceColours"));
  const [one, other] = [await openTab(), await openTab()];
  const colours = names.map(one.colourPlace);
  expect(names.toReversed().map(other.colourPlace).toReversed()).toEqual(colours);
  expect(names.map((await openTab()).colourPlace)).toEqual(colours);
  vi.unstubAllGlobals();
});

test("canvases draw a list of services in the same colours", () => {
  const palette = Array.from({ length: SERVICE_COLOURS }, (_, index) => `#${index}`);
  expect(coloursOf(["service-3", "service-1"], palette)).toEqual([
    `#${colourPlace("service-3")}`,
    `#${colourPlace("service-1")}`,
  ]);
  expect(coloursOf([], palette)).toBe(palette);
});
