import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { TailPart } from "../../api/logs";
import { RECONNECT_MILLIS, resumingTail, SILENCE_MILLIS, type OpenTail } from "./resumingTail";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const at = (cursor: string): TailPart => ({ records: [], dropped: 0, cursor });

function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) =>
    signal.addEventListener("abort", () => reject(new Error("aborted"))),
  );
}

/** Collects the events of the tail. */
function follow(open: OpenTail): readonly string[] {
  const events: string[] = [];
  void (async () => {
    for await (const event of resumingTail(open)) {
      events.push(
        event.kind === "part"
          ? event.part.cursor
          : event.kind === "interrupted"
            ? event.message
            : event.kind,
      );
    }
  })();
  return events;
}

test("a lost tail is opened again behind its last cursor, also after a rejection", async () => {
  const cursors: string[] = [];
  const events = follow(async function* (cursor, signal) {
    cursors.push(cursor);
    if (cursors.length === 1) {
      yield* [at("a"), at("b")];
    } else if (cursors.length === 2) {
      throw new Error("this server is behind");
    } else {
      yield at("c");
      await aborted(signal);
    }
  });
  await vi.advanceTimersByTimeAsync(2 * RECONNECT_MILLIS);
  expect(cursors).toEqual(["", "b", "b"]);
  expect(events).toEqual([
    "a",
    "b",
    "The server ended the live tail.",
    "this server is behind",
    "resumed",
    "c",
  ]);
});

test("a server is left when its heartbeats stop, and not before", async () => {
  const events = follow(async function* (_, signal) {
    yield at("a");
    await new Promise((resolve) => setTimeout(resolve, SILENCE_MILLIS - 1));
    yield at("b");
    await aborted(signal);
  });
  await vi.advanceTimersByTimeAsync(2 * SILENCE_MILLIS - 2);
  expect(events).toEqual(["a", "b"]);
  await vi.advanceTimersByTimeAsync(1);
  expect(events).toEqual(["a", "b", "The server stopped responding."]);
});
