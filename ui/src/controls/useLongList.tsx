import { useState } from "react";
import { Button } from "./Button";
import { Input } from "./fields";
import { useFirst } from "./ShowMore";

/** A list of up to this many rows needs no search field. */
const SHORT_ROWS_MAX = 20;

/**
 * Shortens a list that can have thousands of rows, and searches all of them.
 *
 * @param all the most important first
 * @param noun in the plural, such as "rules"
 * @param texts of a row; each word of the search must occur in one of them
 */
export function useLongList<T>(
  all: readonly T[],
  noun: string,
  texts: (row: T) => readonly (string | undefined)[],
  count = 100,
) {
  const [text, setText] = useState("");
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (row: T) => {
    const own = texts(row).join(" ").toLowerCase();
    return words.every((word) => own.includes(word));
  };
  const found = words.length === 0 ? all : all.filter(matches);
  const [rows, more] = useFirst(found, count);
  const label = `Find ${noun}`;
  return {
    rows,
    field: (all.length > SHORT_ROWS_MAX || text !== "") && (
      <Input data-query aria-label={label} placeholder={label} value={text} change={setText} />
    ),
    footer:
      found.length === 0 && all.length > 0 ? (
        <Button variant="ghost" onClick={() => setText("")}>
          No {noun} match. Clear the search
        </Button>
      ) : (
        more
      ),
  };
}
