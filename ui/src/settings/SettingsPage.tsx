import { Link, useParams, useSearch } from "@tanstack/react-router";
import { useMayOpen } from "../app/rights";
import { administrationLinks } from "../access/administration";
import { useIdentity } from "../api/identity";
import { keepShared, type SharedSearch } from "../app/search";
import { Message } from "../controls/states";
import { useLiveStatus } from "../home/StatusLights";
import { SendDataPage } from "../home/SendDataPage";
import { ServersSection } from "../servers/ServersSection";
import { AboutSection } from "./AboutSection";
import { IngestSection } from "./IngestSection";
import { LimitsSection } from "./LimitsSection";
import { QueriesSection } from "./QueriesSection";
import { StorageSection } from "./StorageSection";
import { YouSection } from "./YouSection";
import css from "../controls/sections.module.css";

const SECTIONS = [
  { id: "send", name: "Send data", show: SendDataPage },
  { id: "ingest", name: "Ingest", show: IngestSection },
  { id: "storage", name: "Storage and retention", show: StorageSection },
  { id: "limits", name: "Limits", show: LimitsSection },
  { id: "servers", name: "Servers", show: ServersSection },
  { id: "queries", name: "Slow queries", show: QueriesSection },
  { id: "you", name: "Profile", show: YouSection },
  { id: "about", name: "About", show: AboutSection },
] as const;

/** Server settings and status, one section at a time. */
export function SettingsPage() {
  const { section = "send" } = useParams({ strict: false }) as { readonly section?: string };
  const shared = keepShared(useSearch({ strict: false }) as SharedSearch);
  const chosen = SECTIONS.find((one) => one.id === section);
  const isCluster = useLiveStatus().data?.cluster !== undefined;
  const identity = useIdentity();
  const mayOpen = useMayOpen();
  const listed = SECTIONS.filter(({ id }) => mayOpen(`/settings/${id}`)).filter(
    (one) => one.id !== "servers" || isCluster || one === chosen,
  );
  return (
    <div className={css.page}>
      <nav className={css.sections} aria-label="Settings">
        {listed.map((one) => (
          <Link
            key={one.id}
            to="/settings/$section"
            params={{ section: one.id }}
            search={shared}
            aria-current={one === chosen ? "page" : undefined}
          >
            {one.name}
          </Link>
        ))}
        {mayOpen("/usage") && (
          <Link to="/usage" search={shared}>
            Usage
          </Link>
        )}
        {mayOpen("/retention") && (
          <Link to="/retention" search={shared}>
            Retention rules
          </Link>
        )}
        {administrationLinks(identity, shared).map(({ name, to, search }) => (
          <Link key={name} to={to} search={search}>
            {name}
          </Link>
        ))}
      </nav>
      <div className={css.section}>
        {chosen ? (
          <chosen.show />
        ) : (
          <Message title="Section not found">
            <p>Choose a section on the left.</p>
          </Message>
        )}
      </div>
    </div>
  );
}
