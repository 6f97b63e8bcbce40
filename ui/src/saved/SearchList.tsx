import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Link, useLocation, useRouter } from "@tanstack/react-router";
import { Trash2 } from "lucide-react";
import { useState } from "react";
import { BASE_PATH } from "../api/base";
import { deleteDocument, type DocumentVersion } from "../api/documents";
import { useIdentity } from "../api/identity";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { whoMade } from "../controls/Changed";
import { Input } from "../controls/fields";
import { ErrorMessage } from "../controls/states";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { forgetSearch, useBrowserSearches } from "./browserSearches";
import { addressOf, listSearches, saveSearch, searchOf, type SearchedPage } from "./savedSearch";
import css from "./saved.module.css";

interface SearchListProps {
  readonly page: SearchedPage;
  readonly close: () => void;
}

/** Opens, saves and deletes shared and personal searches. */
export default function SearchList({ page, close }: SearchListProps) {
  const { http } = useSession();
  const router = useRouter();
  const permissionError = usePermissionError("write");
  const queries = useQueryClient();
  const key = ["saved searches", http.tenant, http.principal, page];
  const found = useQuery({
    queryKey: key,
    queryFn: ({ signal }) => listSearches(http, page, signal),
    staleTime: 0,
  });
  const changing = useMutation({
    mutationFn: (change: () => Promise<unknown>) => change(),
    onSettled: () => queries.invalidateQueries({ queryKey: key }),
  });
  const open = (one: DocumentVersion) =>
    changing.mutate(async () => {
      router.history.push(BASE_PATH + (await addressOf(http, page, one)));
      close();
    });
  const groups = [["Shared", ""], ...(http.principal === "" ? [] : [["Yours", http.principal]])];
  const error = changing.error ?? found.error;
  return (
    <>
      {permissionError ? (
        <p>You cannot save searches. {permissionError}</p>
      ) : (
        <SaveForm page={page} save={(save) => changing.mutate(save)} />
      )}
      <ErrorMessage error={error} />
      {page === "traces" && <BrowserSearches move={(move) => changing.mutate(move)} />}
      {groups.map(([name, owner]) => {
        const own = found.data?.filter((one) => one.key.owner === owner) ?? [];
        return (
          own.length > 0 && (
            <section key={name} aria-label={name}>
              <h3>{name}</h3>
              <ul>
                {own.map((one) => (
                  <li key={one.key.name}>
                    <button
                      type="button"
                      onClick={() => open(one)}
                      title={`Saved by ${whoMade(one)}`}
                    >
                      <span className="cut">{plainText(one.title)}</span>
                    </button>
                    <GuardedButton
                      needs="write"
                      owner={owner ? undefined : one.team}
                      variant="ghost"
                      icon
                      aria-label={`Delete ${plainText(one.title)}`}
                      onClick={() =>
                        changing.mutate(() => deleteDocument(http, one.key, one.version))
                      }
                    >
                      <Trash2 size={13} aria-hidden="true" />
                    </GuardedButton>
                  </li>
                ))}
              </ul>
            </section>
          )
        );
      })}
      {found.data?.length === 0 && <p>Nothing saved yet.</p>}
    </>
  );
}

interface SaveFormProps {
  readonly page: SearchedPage;
  readonly save: (save: () => Promise<void>) => void;
}

function SaveForm({ page, save }: SaveFormProps) {
  const { http } = useSession();
  const address = useLocation({ select: (location) => location.searchStr });
  const isVerified = useIdentity()?.requiresAuthentication;
  const [title, setTitle] = useState("");
  const [isOwn, setOwn] = useState(false);
  const submit = (event: React.FormEvent) => {
    event.preventDefault();
    if (title.trim() !== "") {
      save(() =>
        saveSearch(http, page, title.trim(), searchOf(address), isOwn ? http.principal : ""),
      );
      setTitle("");
    }
  };
  return (
    <form onSubmit={submit}>
      <Input
        value={title}
        change={setTitle}
        placeholder="Name of this search"
        aria-label="Name of this search"
      />
      <Button variant="primary" type="submit">
        Save
      </Button>
      {http.principal === "" ? (
        <p>
          Shared with all users. To save personal searches,{" "}
          <Link
            to="/settings/$section"
            params={{ section: "you" }}
            search={true}
            className="accentText"
          >
            set your name
          </Link>
          .
        </p>
      ) : (
        <label>
          <input
            type="checkbox"
            checked={isOwn}
            onChange={(event) => setOwn(event.target.checked)}
          />{" "}
          Only for {plainText(http.principal)}
          {!isVerified && " (name not verified)"}
        </label>
      )}
    </form>
  );
}

/** Searches that only this browser has. Each is forgotten here once the server has it. */
function BrowserSearches({ move }: { readonly move: (move: () => Promise<void>) => void }) {
  const { http } = useSession();
  const own = useBrowserSearches();
  const toServer = async () => {
    for (const one of own) {
      await saveSearch(http, "traces", one.name, searchOf(one.search), http.principal);
      forgetSearch(one);
    }
  };
  return own.length === 0 ? null : (
    <p className={css.browser} role="status">
      Only in this browser: {own.map((one) => plainText(one.name)).join(", ")}
      <GuardedButton needs="write" onClick={() => move(toServer)}>
        Move {own.length === 1 ? "it" : "them"} to the server
      </GuardedButton>
    </p>
  );
}
