import { messageOf } from "../../api/messageOf";
import { closed } from "./closed";

/** The JSON values of a text. */
interface JsonValues {
  readonly values: readonly unknown[];
  /** Why a part of the text could not be read, if so. */
  readonly problem: string | undefined;
}

/**
 * Reads one JSON value, or several as programs append them to a file, one a line or each over many lines. Where one is
 * cut, what is whole in it is read; other lines of a log are passed over.
 */
export function jsonValuesOf(text: string): JsonValues {
  // A log that was emptied while its writer had it open begins with zeros.
  const exact = quoteLongNumbers(text.replaceAll("\0", ""));
  const values: unknown[] = [];
  const problem = add(exact, values);
  if (problem === undefined) {
    return { values, problem };
  }
  const pieces = exact.split(/\n(?=[{[])/);
  const cut = pieces.filter(
    (piece) => add(piece, values) !== undefined && !addLines(piece, values),
  );
  return { values, problem: cut.length > 0 || values.length === 0 ? problem : undefined };
}

/** Adds the value of a text, or says why it has none. */
function add(text: string, values: unknown[]): string | undefined {
  try {
    values.push(JSON.parse(text));
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** Adds what can be read of a text that is no value; false where something is cut. */
function addLines(text: string, values: unknown[]): boolean {
  const whole = closed(text);
  if (whole !== undefined) {
    add(whole, values);
    return false;
  }
  const unread = text.split("\n").filter((line) => {
    // Loggers write words before what they are given.
    const start = line.indexOf("{");
    return (
      add(line, values) !== undefined && (start < 0 || add(line.slice(start), values) !== undefined)
    );
  });
  return !unread.some((line) => /^\{"|":/.test(line));
}

/** Numbers of 16 and more digits become texts: as doubles, nanoseconds and IDs would lose their last digits. */
function quoteLongNumbers(text: string): string {
  return text.replace(/(?<!\\)("\s*:\s*)(-?\d{16,20})(?=\s*[,}\]])/g, '$1"$2"');
}
