import { Link, useNavigate } from "@tanstack/react-router";
import { CopyPlus, Download, Trash2 } from "lucide-react";
import type { DocumentVersion } from "../../api/documents";
import type { SharedSearch } from "../../app/search";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { Age, whoMade } from "../../controls/Changed";
import { GuardedButton } from "../../controls/GuardedButton";
import { OwnerNote } from "../../controls/Owner";
import { plainText } from "../../controls/plainText";
import { download } from "../files";
import { storeDraft, NEW } from "../local/drafts";
import type { Dashboard } from "../model";
import { loadDashboard } from "../stored";
import css from "./list.module.css";

interface DashboardRowProps {
  readonly dashboard: DocumentVersion;
  readonly shared: SharedSearch;
  readonly hasDraft: boolean;
  /** Whether the row is listed under a folder heading. */
  readonly isInFolder: boolean;
  readonly remove: () => void;
}

export function DashboardRow({
  dashboard: one,
  shared,
  hasDraft,
  isInFolder,
  remove,
}: DashboardRowProps) {
  const { http } = useSession();
  const navigate = useNavigate();
  const { name } = one.key;
  const title = plainText(one.title) || name;
  const withLoaded = async (act: (dashboard: Dashboard) => void) => {
    const loaded = await loadDashboard(http, name);
    if (loaded?.dashboard) {
      act(loaded.dashboard);
    }
  };
  const duplicate = () =>
    void withLoaded((dashboard) => {
      storeDraft(http.tenant, NEW, {
        base: 0,
        dashboard: { ...dashboard, title: `${dashboard.title} (copy)` },
      });
      void navigate({ to: "/dashboards/$id", params: { id: NEW }, search: { ...shared } });
    });
  return (
    <div className={css.row}>
      <Link to="/dashboards/$id" params={{ id: name }} search={{ ...shared }}>
        <b className="medium cut">{title}</b>
        {!isInFolder && one.folder !== "" && (
          <span className="text3 cut">{plainText(one.folder)}</span>
        )}
        <OwnerNote team={one.team} />
        {hasDraft && <span className="warnText">unsaved changes</span>}
      </Link>
      <span className={css.changed}>
        <Age of={one} />
        {one.principal !== "" && <span className="cut">{whoMade(one)}</span>}
      </span>
      <span className={css.tools}>
        <GuardedButton
          needs="write"
          variant="ghost"
          icon
          onClick={duplicate}
          aria-label={`Duplicate ${title}`}
          title="Duplicate"
        >
          <CopyPlus size={13} aria-hidden="true" />
        </GuardedButton>
        <Button
          variant="ghost"
          icon
          onClick={() => void withLoaded((dashboard) => download(`${name}.json`, dashboard))}
          aria-label={`Download ${title}`}
          title="Download"
        >
          <Download size={13} aria-hidden="true" />
        </Button>
        <GuardedButton
          needs="write"
          variant="ghost"
          icon
          owner={one.team}
          onClick={remove}
          aria-label={`Delete ${title}`}
          title="Delete"
        >
          <Trash2 size={13} aria-hidden="true" />
        </GuardedButton>
      </span>
    </div>
  );
}
