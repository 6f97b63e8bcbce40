import { useState } from "react";
import { Dialog } from "../app/Dialog";
import { Button } from "../controls/Button";
import { ErrorMessage } from "../controls/states";
import css from "./access.module.css";

interface ConfirmationProps {
  readonly title: string;
  /** The label of the confirm button. */
  readonly action: string;
  readonly act: () => Promise<unknown>;
  readonly close: () => void;
  readonly children: React.ReactNode;
}

/**
 * Confirms an irreversible action. Cancel has the initial focus. On failure the dialog stays open
 * and shows the error.
 */
export function Confirmation({ title, action, act, close, children }: ConfirmationProps) {
  const [failure, setFailure] = useState<string>();
  const [isActing, setActing] = useState(false);
  const confirm = () => {
    setActing(true);
    act().then(close, (error: Error) => {
      setFailure(error.message);
      setActing(false);
    });
  };
  return (
    <Dialog label={title} close={close}>
      <form method="dialog" className={css.card}>
        <h2>{title}</h2>
        <p className="text2">{children}</p>
        <ErrorMessage error={failure} />
        <div className={css.row}>
          <Button type="submit">Cancel</Button>
          <Button variant="primary" onClick={confirm} disabled={isActing}>
            {action}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
