import type { Cluster } from "../api/cluster";
import type { Shard } from "../api/shards";
import { plainText } from "../controls/plainText";
import { formatAge } from "../time/format";
import { backupOf, type ShardBackup } from "./backups";
import { Dot } from "./Dot";
import { Table } from "./tables";
import css from "./servers.module.css";

/** The age of each shard's backup, and the state of its object store. */
export function BackupTable({
  cluster,
  shards,
}: {
  readonly cluster: Cluster;
  readonly shards: readonly Shard[];
}) {
  const isSharded = shards.length > 0;
  const rows = (isSharded ? shards : [{ number: 0, failure: "", cluster }]).map((shard) => ({
    ...shard,
    backup: backupOf(shard.cluster),
  }));
  if (rows.every((row) => row.backup === undefined)) {
    return (
      <p>
        No server reports a backup. Backups need <code>object-store.url</code>.
      </p>
    );
  }
  return (
    <Table name={isSharded ? "Backup of each shard" : "Backup"}>
      <thead>
        <tr>
          {isSharded && <th>Shard</th>}
          <th className={css.words}>Object store</th>
          <th>Newest snapshot</th>
          <th>Log uploaded</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ number, failure, backup }) => (
          <tr key={number}>
            {isSharded && <th scope="row">{number}</th>}
            {backup ? (
              <BackupCells backup={backup} />
            ) : (
              <td className={css.words} colSpan={3}>
                <span className={css.beside}>
                  <Dot tone={undefined} />
                  {failure === "" ? "not reported" : "unknown"}
                </span>
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

function BackupCells({ backup }: { readonly backup: ShardBackup }) {
  const isFailing = backup.failing.length > 0;
  return (
    <>
      <td className={css.words}>
        <span className={css.beside}>
          <Dot tone={isFailing ? "warn" : "ok"} />
          {isFailing ? `errors on ${plainText(backup.failing.join(", "))}` : "no errors"}
        </span>
      </td>
      <td>{ageText(backup.snapshotAgeNanos)}</td>
      <td>{ageText(backup.logAgeNanos)}</td>
    </>
  );
}

function ageText(nanos: number | undefined): string {
  return nanos === undefined ? "none" : formatAge(nanos);
}
