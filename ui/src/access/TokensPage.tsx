import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useIdentity, type Identity } from "../api/identity";
import { listTokens, revokeToken, type CreatedToken, type Token } from "../api/tokens";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { CopyButton } from "../controls/CopyButton";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, Message, Strip } from "../controls/states";
import { Chip } from "../controls/text";
import settings from "../controls/sections.module.css";
import { useLongList } from "../controls/useLongList";
import { unixNanosOfMillis } from "../time/units";
import { rightsText, tenantsText, timeText } from "./accessText";
import { makesTokens } from "./administration";
import { Confirmation } from "./Confirmation";
import { TokenForm } from "./TokenForm";
import css from "./access.module.css";

/** Lists, creates and revokes API tokens. */
export function TokensPage() {
  const identity = useIdentity();
  if (identity === undefined) {
    return <LoadingBar on />;
  }
  return makesTokens(identity) ? (
    <Tokens identity={identity} />
  ) : (
    <>
      <h1 className="hidden">Tokens</h1>
      {identity.requiresAuthentication ? (
        <Message title="Tokens are for administrators">
          <p>You need the administer permission in a tenant to view and create tokens.</p>
        </Message>
      ) : (
        <Message title="Authentication is disabled">
          <p>
            Anyone who can reach this server has full access. To enable authentication, start it
            with <code className="mono">--set auth.enabled=true</code>
          </p>
        </Message>
      )}
    </>
  );
}

function Tokens({ identity }: { readonly identity: Identity }) {
  const { http } = useSession();
  const found = useQuery({
    queryKey: ["tokens"],
    queryFn: ({ signal }) => listTokens(http, signal),
    staleTime: 0,
    refetchInterval: 30_000,
  });
  const [made, setMade] = useState<CreatedToken>();
  const [madeCount, setMadeCount] = useState(0);
  const [doomed, setDoomed] = useState<Token>();
  const [revocationWarnings, setRevocationWarnings] = useState<readonly string[]>([]);
  const show = (token: CreatedToken) => {
    setMade(token);
    setMadeCount(madeCount + 1);
    void found.refetch();
  };
  return (
    <>
      <div className={settings.text}>
        <h1>Tokens</h1>
        <p>
          A client sends its token as <code>Authorization: Bearer TOKEN</code>, or as the password
          of basic authentication. The server keeps only a hash of it.
        </p>
        {[...revocationWarnings, ...(found.data?.warnings ?? [])].map((warning) => (
          <Strip key={warning}>{warning}</Strip>
        ))}
        {found.data ? (
          <TokenTable
            tokens={found.data.tokens}
            nowMillis={found.dataUpdatedAt}
            revoke={setDoomed}
          />
        ) : found.error ? (
          <Failure what="The tokens could not be listed" query={found} />
        ) : (
          <LoadingBar on />
        )}
        <h2>New token</h2>
        <TokenForm key={madeCount} identity={identity} made={show} />
      </div>
      {made && <Secret made={made} close={() => setMade(undefined)} />}
      {doomed && (
        <Confirmation
          title={`Revoke ${plainText(doomed.name)}?`}
          action="Revoke"
          act={() =>
            revokeToken(http, doomed.id)
              .then(setRevocationWarnings)
              .then(() => found.refetch())
          }
          close={() => setDoomed(undefined)}
        >
          Requests with this token will be rejected, and sessions created with it will end. This
          cannot be undone.
        </Confirmation>
      )}
    </>
  );
}

interface TokenTableProps {
  readonly tokens: readonly Token[];
  readonly nowMillis: number;
  readonly revoke: (token: Token) => void;
}

function TokenTable({ tokens, nowMillis, revoke }: TokenTableProps) {
  const now = unixNanosOfMillis(nowMillis);
  const isExpired = ({ end }: Token) => end !== 0n && end <= now;
  const { rows, field, footer } = useLongList(
    tokens.toSorted(
      (a, b) => Number(isExpired(a)) - Number(isExpired(b)) || Number(b.created - a.created),
    ),
    "tokens",
    ({ name, id, creator, grant }) => [name, id, creator, rightsText(grant), tenantsText(grant)],
    20,
  );
  return tokens.length === 0 ? (
    <p>There are no tokens yet.</p>
  ) : (
    <div className={css.tokens} tabIndex={0} role="region" aria-label="Tokens">
      {field}
      <table className={settings.table}>
        <thead>
          <tr>
            <th>Name</th>
            <th>ID</th>
            <th>Permissions</th>
            <th>Tenants</th>
            <th>Created by</th>
            <th>Created</th>
            <th>Expires</th>
            <th>
              <span className="hidden">State</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((token) => (
            <tr key={token.id}>
              <th scope="row">{plainText(token.name)}</th>
              <td className="mono text2">{token.id}</td>
              <td>{rightsText(token.grant)}</td>
              <td>{plainText(tenantsText(token.grant))}</td>
              <td>{plainText(token.creator)}</td>
              <td>{timeText(token.created)}</td>
              <td>{timeText(token.end)}</td>
              <td>
                {isExpired(token) ? (
                  <Chip>expired</Chip>
                ) : (
                  <Button
                    onClick={() => revoke(token)}
                    aria-label={`Revoke ${plainText(token.name)}`}
                  >
                    Revoke
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {footer}
    </div>
  );
}

function Secret({
  made: { token, secret },
  close,
}: {
  readonly made: CreatedToken;
  readonly close: () => void;
}) {
  const title = `Token ${plainText(token.name)}`;
  return (
    <Dialog label={title} close={close} isFirm>
      <form method="dialog" className={css.card}>
        <h2>{title}</h2>
        <p className="text2">Copy the token now. It cannot be shown again.</p>
        <code className={`mono ${css.secret}`}>{secret}</code>
        <div className={css.row}>
          <CopyButton text={secret} what="the token" label="Copy" />
          <Button variant="primary" type="submit">
            Done
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
