import { CircleAlert, TriangleAlert } from "lucide-react";
import type { Health } from "../api/states";
import { isAbnormal, toneOf } from "./health";
import controls from "../controls/controls.module.css";
import css from "./services.module.css";

/** The icon of a state. It is grey while the state is unknown. */
export function HealthDot({ health }: { readonly health: Health | undefined }) {
  const tone = toneOf(health);
  const Icon = tone === "errorText" ? CircleAlert : TriangleAlert;
  const isKnown = health?.state === "normal" || health?.state === "recovered";
  return (
    <span className={`${css.state} ${tone}`} aria-hidden="true">
      {isAbnormal(health) ? (
        <Icon size={13} />
      ) : (
        <i className={`${controls.dot} ${isKnown ? controls.dotHollow : ""}`} />
      )}
    </span>
  );
}
