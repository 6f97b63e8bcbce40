package io.heliograph.alerting.notification;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The receipts for alerts that each server sends by itself, without the lease and the log.
 * Immutable.
 */
public final class NoReceipts implements Receipts {

  @Override
  public long epoch() {
    return 1;
  }

  @Override
  public Optional<String> find(String name) {
    return Optional.empty();
  }

  @Override
  public void put(String name, Supplier<String> json, long epoch) {
    // No other server continues these alerts.
  }
}
