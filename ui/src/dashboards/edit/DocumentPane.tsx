import { useState } from "react";
import { messageOf } from "../../api/messageOf";
import type { EditorLanguage } from "../../editor/language";
import { QueryEditor } from "../../editor/QueryEditor";
import { parseDashboard, type Dashboard } from "../model";
import css from "./edit.module.css";

interface DocumentPaneProps {
  readonly dashboard: Dashboard;
  readonly change: (dashboard: Dashboard, what: string) => void;
  /** Called for text that is not valid yet. */
  readonly beginEdit: () => void;
}

const JSON_LANGUAGE: EditorLanguage = {
  load: async () => (await import("@codemirror/lang-json")).json(),
};

/** The dashboard's JSON editor. Valid input is applied as it is typed. */
export default function DocumentPane({ dashboard, change, beginEdit }: DocumentPaneProps) {
  const current = JSON.stringify(dashboard);
  // Keeps the typed text while it corresponds to the dashboard, so whitespace and unfinished edits
  // stay.
  const [typed, setTyped] = useState<{
    readonly text: string;
    readonly of: string;
    readonly error?: string;
  }>();
  const own = typed?.of === current ? typed : undefined;
  const text = own?.text ?? documentText(dashboard);
  const take = (next: string) => {
    if (next === text) {
      return;
    }
    try {
      const parsed = parseDashboard(next);
      setTyped({ text: next, of: JSON.stringify(parsed) });
      change(parsed, "document");
    } catch (thrown) {
      setTyped({ text: next, of: current, error: messageOf(thrown) });
      beginEdit();
    }
  };
  return (
    <aside className={css.document} aria-label="Document">
      <div className={css.documentText}>
        <QueryEditor text={text} language={JSON_LANGUAGE} label="Dashboard as JSON" change={take} />
      </div>
      {own?.error !== undefined && (
        <p className={css.problem} role="alert">
          {own.error}
        </p>
      )}
      <p className={css.documentFoot}>
        A panel's <code>at</code> is [left, top, width, height] on a 24-column grid
      </p>
    </aside>
  );
}

/** With a line for each short object, so that a panel is a few lines. */
function documentText(dashboard: Dashboard): string {
  return JSON.stringify(dashboard, null, 2).replace(
    /\[\s+(\d+),\s+(\d+),\s+(\d+),\s+(\d+)\s+\]/g,
    "[$1, $2, $3, $4]",
  );
}
