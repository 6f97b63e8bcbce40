import { BellPlus } from "lucide-react";
import { lazy, Suspense, useState } from "react";
import { GuardedButton } from "../controls/GuardedButton";
import type { RuleQuery } from "./ruleDraft";

const RuleDialog = lazy(() => import("./RuleDialog"));

interface CreateAlertProps {
  /** Candidate queries; the first is the default. */
  readonly queries: readonly RuleQuery[];
  /** Shows only the icon. */
  readonly isIcon?: boolean;
}

/** Creates an alert rule from a page's query. */
export function CreateAlert({ queries, isIcon = false }: CreateAlertProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <GuardedButton
        needs="write"
        variant="ghost"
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
