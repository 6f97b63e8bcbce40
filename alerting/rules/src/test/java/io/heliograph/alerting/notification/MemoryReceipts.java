package io.heliograph.alerting.notification;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The receipts of a single server. They survive a restart of the notifier. */
final class MemoryReceipts implements Receipts {

  private final Map<String, String> kept = new ConcurrentHashMap<>();

  @Override
  public long epoch() {
    return 1;
  }

  @Override
  public Optional<String> find(String name) {
    return Optional.ofNullable(kept.get(name));
  }

  @Override
  public void put(String name, String json, long epoch) {
    kept.put(name, json);
  }
}
