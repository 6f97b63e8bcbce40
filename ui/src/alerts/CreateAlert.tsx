import { BellPlus } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { GuardedButton } from "../controls/GuardedButton";
import type { RuleQuery } from "./ruleDraft";

const RuleDialog = lazy(() => import("./RuleDialog"));

interface CreateAlertProps {
  /** What it can be made of; the first one is proposed. */
  readonly queries: readonly RuleQuery[];
  /** Without words, beside other icons. */
  readonly isIcon?: boolean;
}

/** Makes an alert of what a page shows. */
export function CreateAlert({ queries, isIcon = false }: CreateAlertProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <GuardedButton
        needs="write"
        look="ghost"
        icon={isIcon}
        onClick={() => setOpen(true)}
        aria-label="Create alert"
        title="Create alert"
      >
        <BellPlus size={isIcon ? 15 : 13} aria-hidden="true" />
        {!isIcon && "Create alert"}
      </GuardedButton>
      {isOpen && (
        <Suspense>
          <RuleDialog queries={queries} close={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  );
}
