import type { Cluster } from "../api/cluster";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, Message, StaleStrip, Strip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { useLiveStatus } from "../home/StatusLights";
import { Fact } from "../controls/Fact";
import settings from "../controls/sections.module.css";
import { formatAge, formatCount, formatWall } from "../time/format";
import { nanosBetween, unixNanosOfMillis, type UnixNanos } from "../time/units";
import { BackupTable } from "./BackupTable";
import { inSyncCount, problemsOf } from "./health";
import { ShardTable } from "./ShardTable";
import { ReplicaTable, ServerTable, StoreTable } from "./tables";
import css from "./servers.module.css";

/** The cluster's shards and servers: lag, backups, lease, Kafka status and store offsets. */
export function ServersSection() {
  const result = useLiveStatus();
  if (result.data === undefined) {
    return result.error ? (
      <Failure what="Could not load the cluster status" query={result} />
    ) : (
      <LoadingBar on />
    );
  }
  const { cluster, shards, stores } = result.data;
  if (cluster === undefined) {
    return (
      <>
        <h1 className="hidden">Servers</h1>
        <Message title="This server is not part of a cluster">
          <p>
            Its ingest log is on local disk. Servers that share a Kafka topic through{" "}
            <code>ingest-log.kafka</code> form a cluster and are listed here. Each has a full copy
            of the data.
          </p>
        </Message>
      </>
    );
  }
  const now = unixNanosOfMillis(result.dataUpdatedAt);
  const isSharded = shards.length > 0;
  const self = cluster.servers.find((one) => one.isSelf);
  return (
    <>
      {result.error && <StaleStrip query={result} />}
      <div className={css.problems}>
        {problemsOf(cluster, shards).map(({ text }) => (
          <Strip key={text}>{plainText(text)}</Strip>
        ))}
      </div>
      <div className={settings.text} tabIndex={0} role="region" aria-label="Servers">
        <h1>Servers</h1>
        {isSharded && (
          <>
            <h2>Shards</h2>
            <ShardTable shards={shards} stores={stores} />
            <p>
              Items and sizes are for this tenant. Skew is the largest shard’s item count divided by
              the mean of the shards that receive data: 1.00 is even. All series of a target are in
              one shard, so a large target causes skew.
            </p>
            <h2>Replicas</h2>
          </>
        )}
        <ServerTable cluster={cluster} shards={shards} now={now} />
        <p>
          {isSharded
            ? "Each replica has all data of its shard. The servers of shard 0 also receive telemetry and coordinate queries. Lag is how far a server’s query results are behind its shard’s topic."
            : "Each server has all data and serves queries independently. Lag is how far its query results are behind the ingest log."}
        </p>
        <h2>Backups</h2>
        <BackupTable cluster={cluster} shards={shards} />
        <Lease cluster={cluster} now={now} />
        <h2>Kafka{isSharded && " topic of shard 0"}</h2>
        <KafkaLog cluster={cluster} />
        <h2>Store offsets{isSharded && " of shard 0"}</h2>
        <p>
          For all tenants, as of each server’s last heartbeat. After a crash, a server replays from
          Kafka everything after its last checkpoint.
        </p>
        <StoreTable servers={cluster.servers} />
      </div>
      <StatusBar>
        {self && (
          <span>
            As reported by <b>{plainText(self.name)}</b>
          </span>
        )}
        <span>Refreshes automatically</span>
      </StatusBar>
    </>
  );
}

function Lease({ cluster, now }: { readonly cluster: Cluster; readonly now: UnixNanos }) {
  const { leaseHolder, leaseEpoch, lease: since } = cluster;
  return (
    <>
      <h2>Lease</h2>
      <p>
        The leader holds the lease. Followers also evaluate rules and detect anomalies, but only the
        leader writes rule results and incidents and sends notifications.
      </p>
      <dl className={settings.facts}>
        <Fact name="Leader" value={leaseHolder ? plainText(leaseHolder) : "none"} />
        {leaseHolder && <Fact name="Epoch" value={formatCount(leaseEpoch)} />}
        {leaseHolder && (
          <Fact name="Since" value={formatWall(since)} note={formatAge(nanosBetween(since, now))} />
        )}
      </dl>
    </>
  );
}

function KafkaLog({ cluster: { kafka } }: { readonly cluster: Cluster }) {
  const inSync = inSyncCount(kafka);
  const answers = kafka.replicas.length > 0;
  const offsets =
    kafka.endOffset > kafka.startOffset
      ? `${formatCount(kafka.startOffset)} to ${formatCount(kafka.endOffset - 1n)}`
      : answers
        ? "none"
        : "unknown";
  return (
    <>
      <dl className={settings.facts}>
        <Fact name="Topic" value={plainText(kafka.topic)} />
        <Fact name="Offsets" value={offsets} />
        <Fact
          name="Replicas in sync"
          value={answers ? `${inSync} of ${kafka.replicas.length}` : "unknown"}
          note={kafka.minInSyncReplicas > 0 ? `${kafka.minInSyncReplicas} needed` : ""}
          tone={
            answers && inSync === kafka.replicas.length && inSync >= kafka.minInSyncReplicas
              ? "ok"
              : "warn"
          }
        />
      </dl>
      {answers && <ReplicaTable replicas={kafka.replicas} />}
    </>
  );
}
