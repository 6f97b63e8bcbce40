package io.heliograph.alerting.notification;

import java.util.Optional;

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
  public void put(String name, String json, long epoch) {
    // No other server continues these alerts.
  }
}
