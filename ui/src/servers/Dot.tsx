import controls from "../controls/controls.module.css";
import type { Tone } from "./health";

const VARIANTS: Readonly<Record<Tone, string>> = {
  ok: controls.dotOk,
  warn: controls.dotWarn,
  error: controls.dotError,
};

/** A status dot in front of a status word; grey without a tone. */
export function Dot({ tone }: { readonly tone: Tone | undefined }) {
  return <i className={`${controls.dot} ${tone ? VARIANTS[tone] : ""}`} />;
}
