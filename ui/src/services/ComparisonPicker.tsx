import { useNavigate } from "@tanstack/react-router";
import type { Comparison } from "../app/search";
import { Segments } from "../controls/fields";

const CHOICES: readonly (readonly [Comparison | undefined, string])[] = [
  [undefined, "vs before"],
  ["day", "yesterday"],
  ["week", "last week"],
];

/** Selects the baseline period, which is stored in the URL. */
export function ComparisonPicker({ chosen }: { readonly chosen: Comparison | undefined }) {
  const navigate = useNavigate();
  const choose = (cmp: Comparison | undefined) =>
    void navigate({ to: ".", search: (before: object) => ({ ...before, cmp }) });
  return <Segments label="Compare with" options={CHOICES} value={chosen} change={choose} />;
}
