package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.RuleService;
import io.heliograph.alerting.notification.TenantNotifier;

/** The rules of a tenant, and the receivers of their alerts. Thread-safe. */
record TenantRules(
    RuleService service,
    TenantNotifier notifier,
    TeamNotifications teams,
    TenantReceivers receivers)
    implements AutoCloseable {

  /** Stops the rules, then sends pending notifications. Idempotent. */
  @Override
  public void close() {
    service.close();
    notifier.close();
  }
}
