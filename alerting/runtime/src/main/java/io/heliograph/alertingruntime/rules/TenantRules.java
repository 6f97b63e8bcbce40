package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.RuleService;
import io.heliograph.alerting.notification.TenantNotifier;
import java.util.function.UnaryOperator;

/**
 * The rules of a tenant, and who is told of their alerts. Thread-safe.
 *
 * @param secrets puts values where a text names secrets of the tenant; always the same object
 */
record TenantRules(RuleService service, TenantNotifier notifier, UnaryOperator<String> secrets)
    implements AutoCloseable {

  /** Stops the rules, then tells what is still to be told. Idempotent. */
  @Override
  public void close() {
    service.close();
    notifier.close();
  }
}
