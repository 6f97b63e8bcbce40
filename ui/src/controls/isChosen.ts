import type { ChangeEvent } from "react";

/** Whether the user has picked one of a field's suggestions, or typed one that no other continues. */
export function isChosen(
  { target: { value }, nativeEvent }: ChangeEvent<HTMLInputElement>,
  suggestions: readonly string[],
): boolean {
  const isPicked =
    !(nativeEvent instanceof InputEvent) ||
    ["", "insertReplacementText"].includes(nativeEvent.inputType);
  return (
    suggestions.includes(value) &&
    (isPicked || !suggestions.some((one) => one !== value && one.startsWith(value)))
  );
}
