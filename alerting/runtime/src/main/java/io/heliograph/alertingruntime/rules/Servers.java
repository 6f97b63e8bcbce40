package io.heliograph.alertingruntime.rules;

import io.heliograph.alertingruntime.incident.IncidentBook;
import io.heliograph.alertingruntime.incident.SharedRuleIncidents;
import io.heliograph.cluster.Lease;

/** How many servers evaluate the rules, with where their alerts are kept. */
public sealed interface Servers {

  /** This one has its log to itself. */
  record One(IncidentBook incidents, ReceiptDocuments receipts) implements Servers {}

  /** All evaluate; the holder of the lease writes and tells. */
  record Several(
      Lease lease, SharedRuleIncidents incidents, ReceiptDocuments receipts, LogOutage outage)
      implements Servers {}
}
