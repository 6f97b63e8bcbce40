package io.heliograph.alertingruntime.rules;

import io.heliograph.alertingruntime.incident.IncidentBook;
import io.heliograph.alertingruntime.incident.SharedRuleIncidents;
import io.heliograph.cluster.Lease;

/** The deployment mode, single server or cluster, with the stores for incidents and receipts. */
public sealed interface Servers {

  /** A single server with its own ingest log. */
  record One(IncidentBook incidents, ReceiptDocuments receipts) implements Servers {}

  /** A cluster: all servers evaluate rules, and the leader writes results and notifies. */
  record Several(
      Lease lease, SharedRuleIncidents incidents, ReceiptDocuments receipts, LogOutage outage)
      implements Servers {}
}
