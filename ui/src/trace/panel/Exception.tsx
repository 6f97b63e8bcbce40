import { useState } from "react";
import { attributeText } from "../../api/attribute";
import type { SpanEvent } from "../../api/spans";
import { plainText } from "../../controls/plainText";
import { stackLines } from "./stack";
import css from "./panel.module.css";

const SHOWN_AT_FIRST = 8;

/** An exception's message and stack; frames of libraries are pale. */
export function Exception({ event }: { readonly event: SpanEvent }) {
  const [all, setAll] = useState(false);
  const message = attributeText(event.attributes, "exception.message");
  const stack = attributeText(event.attributes, "exception.stacktrace");
  const type = attributeText(event.attributes, "exception.type") ?? "";
  if (message === undefined && stack === undefined) {
    return null;
  }
  const lines = stackLines(plainText(stack ?? ""));
  // Most stacks begin with the type and the message again.
  const frames =
    message !== undefined && type !== "" && lines[0]?.text.includes(plainText(type))
      ? lines.slice(1)
      : lines;
  const shown = all ? frames : frames.slice(0, SHOWN_AT_FIRST);
  return (
    <div className={css.stack} tabIndex={0} role="region" aria-label="Exception">
      {message && <p>{plainText(message)}</p>}
      {shown.map((line, index) => (
        <div key={index} data-library={line.isLibrary || undefined}>
          <span>{line.text}</span>
          <span>{line.location}</span>
        </div>
      ))}
      {shown.length < frames.length && (
        <button type="button" onClick={() => setAll(true)}>
          {frames.length - shown.length} more lines
        </button>
      )}
    </div>
  );
}
