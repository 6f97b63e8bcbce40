import { Link } from "@tanstack/react-router";
import { unmergeErrorGroups, type ErrorGroup } from "../api/errorGroups";
import type { SharedSearch } from "../app/search";
import { GuardedButton } from "../controls/GuardedButton";
import { AtLeast } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { totalText, typeText } from "./groupParts";
import { SaveError } from "./SaveError";
import { useErrorChange } from "./useErrorGroups";
import css from "./errors.module.css";

interface MemberTableProps {
  readonly members: readonly ErrorGroup[];
  readonly shared: SharedSearch;
}

/** The members of a merged group. A member's link shows its stack trace. */
export function MemberTable({ members, shared }: MemberTableProps) {
  const unmerge = useErrorChange(unmergeErrorGroups);
  const button = (ids: readonly string[], text: string, label?: string) => (
    <GuardedButton
      needs="write"
      rpc="ErrorService/UnmergeErrorGroups"
      variant="ghost"
      aria-label={label}
      disabled={unmerge.isPending}
      onClick={() => unmerge.mutate(ids)}
    >
      {text}
    </GuardedButton>
  );
  const ids = members.map((member) => member.id);
  return (
    <>
      <table className={`${css.table} ${css.members}`} aria-label="Members">
        <thead>
          <tr>
            <th scope="col">Error</th>
            <th scope="col">Count</th>
            <th scope="col">{button(ids, "Unmerge all")}</th>
          </tr>
        </thead>
        <tbody>
          {members.map((member) => (
            <tr key={member.id}>
              <th scope="row">
                {member.versions.length === 0 ? (
                  <span className="text2">{member.id} has no stored exception</span>
                ) : (
                  <Link to="/errors/$id" params={{ id: member.id }} search={shared}>
                    <span className={css.title}>
                      <b className="cut">{typeText(member)}</b>
                      <span className="cut mono text2">{plainText(member.frames[0] ?? "")}</span>
                    </span>
                    {plainText(member.message)}
                  </Link>
                )}
              </th>
              <td>
                <AtLeast />
                {totalText(member)}
              </td>
              <td>{button([member.id], "Unmerge", `Unmerge ${typeText(member)} ${member.id}`)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <SaveError error={unmerge.error} />
    </>
  );
}
