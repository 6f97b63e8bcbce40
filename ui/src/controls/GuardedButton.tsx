import type { ComponentProps } from "react";
import type { Rpc } from "../api/scope";
import type { Right } from "../api/identity";
import { useIsDenied, usePermissionError } from "../app/rights";
import { Button } from "./Button";

interface GuardedButtonProps extends ComponentProps<typeof Button> {
  readonly needs: Right;
  /** The team of the document that it changes; empty if that has none. */
  readonly owner?: string | undefined;
  /** The RPC that it calls. The button is hidden from teams that cannot call it. */
  readonly rpc?: Rpc;
}

/** A button that needs a permission. Without it, the button is disabled and shows the reason. */
export function GuardedButton({ needs, owner, rpc, ...rest }: GuardedButtonProps) {
  const permissionError = usePermissionError(needs, owner);
  const isDenied = useIsDenied();
  return isDenied(rpc, needs) ? null : (
    <Button
      {...rest}
      disabled={permissionError !== undefined || rest.disabled}
      title={permissionError ?? rest.title}
    />
  );
}
