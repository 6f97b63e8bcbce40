import { useBlocker } from "@tanstack/react-router";
import type { RefObject } from "react";
import { Dialog } from "../../app/Dialog";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { areDraftsPersisted, draftOf } from "../local/drafts";
import type { WorkingCopy } from "../useWorkingCopy";
import css from "./edit.module.css";

interface LeaveDialogProps {
  readonly copy: WorkingCopy;
  readonly leavingRef: RefObject<boolean>;
}

/** Prompts about unsaved changes on navigation. Reloading or closing the page keeps them. */
export function LeaveDialog({ copy, leavingRef }: LeaveDialogProps) {
  const { http } = useSession();
  const isUnsaved = () => copy.isTouched && draftOf(http.tenant, copy.name) !== undefined;
  const { status, proceed, reset } = useBlocker({
    shouldBlockFn: ({ current, next }) =>
      !leavingRef.current && next.pathname !== current.pathname && isUnsaved(),
    enableBeforeUnload: () => isUnsaved() && !areDraftsPersisted(),
    withResolver: true,
  });
  if (status !== "blocked") {
    return null;
  }
  const save = async () => {
    leavingRef.current = true;
    if (await copy.save()) {
      proceed();
    } else {
      leavingRef.current = false;
      reset();
    }
  };
  return (
    <Dialog label="Unsaved changes" close={reset}>
      <div className={css.leave}>
        <h2>{copy.dashboard?.title} has unsaved changes</h2>
        <div>
          <Button variant="primary" onClick={() => void save()} autoFocus>
            Save
          </Button>
          <Button onClick={proceed}>Keep as draft</Button>
          <Button
            onClick={() => {
              copy.discard();
              proceed();
            }}
          >
            Discard
          </Button>
          <Button variant="ghost" onClick={reset}>
            Stay here
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
