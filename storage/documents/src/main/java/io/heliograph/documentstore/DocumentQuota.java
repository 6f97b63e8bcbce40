package io.heliograph.documentstore;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import java.util.Locale;

/**
 * The groups of a tenant's documents that each have a limit.
 *
 * <p>An outage with 1,000 alerts writes 1,000 incidents and several thousand receipts. With one
 * limit for all kinds, these could keep a user from saving a silence.
 *
 * <p>Replicas must reject the same changes, so the kinds and numbers are a part of the log's
 * format.
 */
@SuppressWarnings("ImmutableEnumChecker") // a Limit has only strings
public enum DocumentQuota {
  USERS(
      10_000,
      new Limit(
          "documents",
          "Documents",
          "New dashboards, rules, SLOs, receivers and silences are rejected. Delete unused ones, such as expired silences, or combine rules in rule files.")),
  INCIDENTS(
      20_000,
      new Limit(
          "incidents",
          "Incidents",
          "New incidents are not stored, and anomaly detection cannot notify of them. Each firing alert is an incident, so aggregate the rules with the most alerts.")),
  RECEIPTS(
      20_000,
      new Limit(
          "notification_receipts",
          "Notification receipts",
          "After a restart, notifications can be repeated, and resolutions lost. Route each rule to fewer receivers.")),
  ERROR_STATES(
      20_000,
      new Limit(
          "error_group_states",
          "States of error groups",
          "Further error groups cannot change their state. Delete old documents of the kind error-group.")),
  SERVICE_RECORDS(
      20_000,
      new Limit(
          "service_records",
          "Records of services",
          "The activity and the detection thresholds of further services are not stored. Remove IDs from service names."));

  private final int max;
  private final Limit limit;

  DocumentQuota(int max, Limit limit) {
    this.max = max;
    this.limit = limit;
  }

  public static DocumentQuota of(DocumentKey key) {
    return switch (key.isPrivate() ? "" : key.kind()) {
      case "incident" -> INCIDENTS;
      case "alert-receipt" -> RECEIPTS;
      case "error-group" -> ERROR_STATES;
      case "service-activity", "detection-limit" -> SERVICE_RECORDS;
      default -> USERS;
    };
  }

  int max() {
    return max;
  }

  ChangeResult rejection() {
    return new ChangeResult.Full(limit.title().toLowerCase(Locale.ROOT), max);
  }

  LimitUse use(String tenant, int count) {
    return limit.ofTenant(tenant, count, max);
  }
}
