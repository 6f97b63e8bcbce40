import { useEffect, useRef, useState } from "react";
import { useSession } from "./session";
import css from "./shell.module.css";

interface DialogProps {
  readonly label: string;
  readonly close: () => void;
  /** For wide content, such as a chart. */
  readonly isWide?: boolean;
  /** Ignores clicks outside the dialog, for content that is lost on close. */
  readonly isFirm?: boolean;
  readonly children: React.ReactNode;
}

/** A modal layer on the browser's own dialog element: focus stays inside, Escape and a click beside it close it. */
export function Dialog({ label, close, isWide, isFirm, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const { clock } = useSession();
  const [hasForm, setHasForm] = useState(false);
  // A new time range can unmount the result that opened the dialog, and the form's input with it.
  useEffect(() => (hasForm ? clock.pause() : undefined), [clock, hasForm]);
  useEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => {
      // A modal dialog hidden behind the login would still block all input.
      if (dialog?.isConnected) {
        dialog.close();
      }
    };
  }, []);
  return (
    <dialog
      ref={element}
      className={css.dialog}
      data-wide={isWide}
      aria-label={label}
      onFocus={({ currentTarget }) => setHasForm(currentTarget.querySelector("form") !== null)}
      onClose={() => element.current?.open === false && close()}
      onClick={(event) => event.target === element.current && !isFirm && close()}
    >
      {children}
    </dialog>
  );
}
