import { useQuery } from "@tanstack/react-query";
import { useId } from "react";
import { useSession } from "../../app/session";
import { Input } from "../../controls/fields";
import type { Dashboard } from "../model";
import { listDashboards } from "../stored";
import css from "./edit.module.css";

interface HeadingProps {
  readonly dashboard: Dashboard;
  readonly change: (next: Dashboard, what?: string) => void;
}

/** Inputs for a dashboard's title and folder. */
export function Heading({ dashboard, change }: HeadingProps) {
  const { http } = useSession();
  const listId = useId();
  const known = useQuery({
    queryKey: ["dashboards", http.tenant],
    queryFn: ({ signal }) => listDashboards(http, signal),
  });
  const folders = [
    ...new Set(known.data?.documents.map((one) => one.folder).filter((one) => one !== "")),
  ];
  return (
    <h1 className={css.heading}>
      <Input
        aria-label="Title"
        value={dashboard.title}
        change={(value) => change({ ...dashboard, title: value }, "title")}
      />
      <Input
        aria-label="Folder"
        placeholder="Folder"
        list={listId}
        value={dashboard.folder ?? ""}
        change={(value) => change({ ...dashboard, folder: value }, "folder")}
      />
      <datalist id={listId}>
        {folders.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </datalist>
    </h1>
  );
}
