import { useState } from "react";

/** A string that follows another, such as the URL's after Back. A `data-query` field with the focus keeps its text. */
export function useFollowed(other: string): [string, (text: string) => void] {
  const [text, setText] = useState(other);
  const [last, setLast] = useState(other);
  if (last !== other) {
    setLast(other);
    if (!isTyping()) {
      setText(other);
    }
  }
  return [text, setText];
}

function isTyping(): boolean {
  return document.activeElement?.matches("[data-query]") ?? false;
}
