import { useNavigate } from "@tanstack/react-router";
import { Ellipsis } from "lucide-react";
import { useState } from "react";
import { BASE_PATH } from "../api/base";
import { usePermissionError } from "../app/rights";
import { Button } from "../controls/Button";
import { copyText } from "../controls/CopyButton";
import { Popover } from "../controls/Popover";
import { useDashboardSearch } from "./DashboardFrame";
import { download } from "./files";
import { storeDraft, NEW } from "./local/drafts";
import { hashOf } from "./link";
import type { Dashboard } from "./model";
import { useSession } from "../app/session";
import css from "./dashboards.module.css";

interface DashboardMenuProps {
  readonly name: string;
  readonly dashboard: Dashboard;
}

/** The menu of less common dashboard actions. */
export function DashboardMenu({ name, dashboard }: DashboardMenuProps) {
  const { http } = useSession();
  const permissionError = usePermissionError("write");
  const [, go] = useDashboardSearch();
  const navigate = useNavigate({ from: "/dashboards/$id" });
  const [isOpen, setOpen] = useState(false);
  const isNew = name === NEW;
  const duplicate = () => {
    storeDraft(http.tenant, NEW, {
      base: 0,
      dashboard: { ...dashboard, title: `${dashboard.title} (copy)` },
    });
    void navigate({
      params: { id: NEW },
      search: (before) => ({ ...before, panel: undefined, pane: undefined }),
    });
  };
  const copyLink = async () =>
    copyText(
      `${location.origin}${BASE_PATH}/dashboards/${isNew ? "dashboard" : name}${location.search}#${await hashOf(dashboard)}`,
    );
  const entries: readonly (readonly [string, () => void])[] = [
    ...(isNew ? [] : ([["History", () => go({ pane: "history", panel: undefined })]] as const)),
    ...(isNew || permissionError ? [] : ([["Duplicate", duplicate]] as const)),
    ["Download", () => download(`${name}.json`, dashboard)],
    [
      "Download for Grafana",
      () =>
        void import("./grafana/toGrafana").then(({ toGrafana }) =>
          download(`${name}.grafana.json`, toGrafana(dashboard)),
        ),
    ],
    ["Copy link with embedded dashboard", () => void copyLink()],
  ];
  return (
    <Popover
      label="More"
      className={css.values}
      align="end"
      open={isOpen}
      setOpen={setOpen}
      renderTrigger={(button) => (
        <Button
          {...button}
          variant="ghost"
          icon
          aria-label="More"
          title="History, download and more"
        >
          <Ellipsis size={15} aria-hidden="true" />
        </Button>
      )}
    >
      {entries.map(([label, run]) => (
        <button
          key={label}
          type="button"
          onClick={() => {
            setOpen(false);
            run();
          }}
        >
          {label}
        </button>
      ))}
    </Popover>
  );
}
