import { useState } from "react";
import type { DocumentVersion } from "../../api/documents";
import { Button } from "../../controls/Button";
import { Age, whoMade } from "../../controls/Changed";
import { DifferenceList } from "../history/DifferenceList";
import type { Dashboard } from "../model";
import type { WorkingCopy } from "../useWorkingCopy";
import dashboards from "../dashboards.module.css";
import css from "./edit.module.css";

interface ConflictNoticeProps {
  readonly copy: WorkingCopy;
  readonly mine: Dashboard;
  readonly newer: DocumentVersion;
}

/** Somebody else was faster: who and when, and what can become of both versions. */
export function ConflictNotice({ copy, mine, newer }: ConflictNoticeProps) {
  const [isOpen, setOpen] = useState(false);
  const theirs = copy.stored?.dashboard;
  return (
    <>
      <div className={dashboards.notice} data-warn role="alert">
        <span>
          <b className="medium">{whoMade(newer)}</b> {newer.isDeleted ? "deleted" : "saved"} this
          dashboard <Age of={newer} />, after you began to change it.
        </span>
        {theirs && (
          <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            Show the difference
          </Button>
        )}
        {theirs && <Button onClick={copy.discard}>Take theirs</Button>}
        <Button onClick={() => void copy.save("copy")}>Save mine as a copy</Button>
        <Button
          look="ghost"
          onClick={() => void copy.save("over")}
          title="The other version stays in the history"
        >
          {theirs ? "Replace theirs" : "Put mine back"}
        </Button>
      </div>
      {isOpen && theirs && (
        <section className={css.difference} aria-label="From theirs to yours">
          <h2>From theirs to yours</h2>
          <DifferenceList before={theirs} after={mine} />
        </section>
      )}
    </>
  );
}
