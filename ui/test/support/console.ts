import type { BrowserContext } from "playwright-core";
import { expect } from "vitest";
import { INVALID } from "./rejections";

/** Those of the running test. */
const errors: string[] = [];
const allowedStatuses: number[] = [];

/** Declares HTTP statuses that the running test may cause. The browser logs each as an error. */
export function allowStatus(...statuses: number[]): void {
  allowedStatuses.push(...statuses);
}

/** Records a browser's console errors, including content security policy violations, and uncaught exceptions. */
export function watchConsole(context: BrowserContext): void {
  context.on("console", (message) => {
    if (message.type() === "error") {
      errors.push(`${message.text()} ${JSON.stringify(message.location())}`);
    }
  });
  context.on("weberror", (error) => errors.push(String(error.error())));
}

/** Removes and returns the recorded errors. */
export function takeConsoleErrors(): string[] {
  return errors.splice(0);
}

/** Fails on an undeclared error since the last call. Invalid requests are left to `checkRejections`. */
export function checkConsole(): void {
  const statuses = [...INVALID, ...allowedStatuses.splice(0)];
  const allowed = RegExp(`^Failed to load resource: .* status of (${statuses.join("|")}) `);
  const unexpected = takeConsoleErrors().filter((one) => !allowed.test(one));
  // A report has only the message, in which Vitest shortens the compared values.
  expect(unexpected, `the browser logged errors: ${unexpected[0]}`).toEqual([]);
}
