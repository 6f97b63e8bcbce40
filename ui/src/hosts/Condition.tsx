import { CircleAlert } from "lucide-react";
import type { KubernetesCondition } from "../api/pods";
import { plainText } from "../controls/plainText";
import css from "./hosts.module.css";

/** The label of a pod's, workload's or node's condition. Its tooltip has the reason. */
export function Condition({ condition }: { readonly condition: KubernetesCondition | undefined }) {
  const tone = condition?.abnormal
    ? "errorText"
    : condition?.kind === "throttled"
      ? "warnText"
      : "text2";
  return (
    condition && (
      <span className={`${css.condition} ${tone}`} title={plainText(condition.reason)}>
        {condition.abnormal && <CircleAlert size={12} aria-hidden="true" />}
        {plainText(condition.label)}
      </span>
    )
  );
}
