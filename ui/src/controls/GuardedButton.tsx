import type { ComponentProps } from "react";
import type { Right } from "../api/identity";
import { usePermissionError } from "../app/rights";
import { Button } from "./Button";

/** A button that needs a permission. Without it, the button is disabled and shows the reason. */
export function GuardedButton({
  needs,
  ...rest
}: ComponentProps<typeof Button> & { readonly needs: Right }) {
  const refusal = usePermissionError(needs);
  return (
    <Button
      {...rest}
      disabled={refusal !== undefined || rest.disabled}
      title={refusal ?? rest.title}
    />
  );
}
