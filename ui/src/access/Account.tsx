import { Link, useSearch } from "@tanstack/react-router";
import { LogOut, User } from "lucide-react";
import { useEffect, useState } from "react";
import { Scope } from "./Scope";
import { BASE_PATH } from "../api/base";
import type { Identity } from "../api/identity";
import { endSession } from "../api/login";
import { notifySessionChange } from "../api/sessionChanges";
import { keepShared, type SharedSearch } from "../app/search";
import shell from "../app/shell.module.css";
import { visit } from "../app/visit";
import { Button } from "../controls/Button";
import controls from "../controls/controls.module.css";
import { Popover } from "../controls/Popover";
import { plainText } from "../controls/plainText";
import { rightsText, tenantsText, timeText } from "./accessText";
import { administrationLinks } from "./administration";
import { Confirmation } from "./Confirmation";
import css from "./access.module.css";

/** The top bar's account menu: user name, permissions and logout. */
export default function Account({ identity }: { readonly identity: Identity }) {
  const shared = keepShared(useSearch({ strict: false }) as SharedSearch);
  const name = plainText(identity.principal);
  const [isOpen, setOpen] = useState(false);
  // Other tabs may be waiting for this login.
  useEffect(notifySessionChange, []);
  return (
    <>
      <Scope identity={identity} />
      <Popover
        label="Your permissions"
        className={shell.popover}
        align="end"
        open={isOpen}
        setOpen={setOpen}
        renderTrigger={(button) => (
          <Button {...button} variant="ghost" title="Your permissions" aria-label={name}>
            <User size={14} aria-hidden="true" />
            <span className={`cut ${css.name} ${shell.optional}`}>{name}</span>
          </Button>
        )}
      >
        <b className={`medium ${css.secret}`}>{name}</b>
        <ul>
          {identity.grants.map((grant, index) => (
            <li key={index}>
              May {rightsText(grant)} in {plainText(tenantsText(grant))}
            </li>
          ))}
        </ul>
        {identity.end !== 0n && <p>The session expires at {timeText(identity.end)}.</p>}
        {administrationLinks(identity, shared).map(({ name: label, to, search }) => (
          <Link
            key={label}
            onClick={() => setOpen(false)}
            to={to}
            search={search}

            className={controls.button}
          >
            {label}
          </Link>
        ))}
      </Popover>
      <LogOutButton />
    </>
  );
}

/** Local storage keys of work that is not saved on the server. */
const UNSAVED_KEYS = ["heliograph.drafts", "heliograph.dashboards", "heliograph.searches"];

function hasUnsavedWork(): boolean {
  try {
    return UNSAVED_KEYS.some((key) => localStorage.getItem(key) !== null);
  } catch {
    return false;
  }
}

async function logOut(): Promise<void> {
  await endSession();
  visit.leave();
  notifySessionChange();
  // Clear the URL too, because it can contain a query.
  location.replace(`${BASE_PATH}/`);
}

function LogOutButton() {
  const [question, setQuestion] = useState<string>();
  const begin = () => {
    if (hasUnsavedWork()) {
      setQuestion(
        "This browser has dashboards or searches that are not saved on the server. Logging out discards them.",
      );
    } else {
      logOut().catch((error: Error) => setQuestion(`You are still logged in. ${error.message}`));
    }
  };
  return (
    <>
      <Button variant="ghost" icon onClick={begin} aria-label="Log out" title="Log out">
        <LogOut size={16} aria-hidden="true" />
      </Button>
      {question && (
        <Confirmation
          title="Log out?"
          action="Log out now"
          act={logOut}
          close={() => setQuestion(undefined)}
        >
          {question}
        </Confirmation>
      )}
    </>
  );
}
