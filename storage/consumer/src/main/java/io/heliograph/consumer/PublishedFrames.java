package io.heliograph.consumer;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.paging.SearchableFrames;
import io.heliograph.storage.search.SearchSnapshot;
import java.time.Duration;

/** The frames that a consumer has made visible in its page store. Thread-safe. */
public final class PublishedFrames implements SearchableFrames {

  private final PageStoreConsumer<?> consumer;

  public PublishedFrames(PageStoreConsumer<?> consumer) {
    this.consumer = consumer;
  }

  @Override
  public LogEnds applied(String tenant) {
    try (SearchSnapshot snapshot = consumer.store().snapshot(TenantScope.all(tenant))) {
      return snapshot.applied();
    }
  }

  @Override
  public void await(String tenant, LogEnds needed, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      long checkedOffset = consumer.visibleFrames().offset();
      long remainingNanos = deadline - System.nanoTime();
      if (needed.isWithin(applied(tenant))
          || remainingNanos <= 0
          || !consumer.visibleFrames().await(checkedOffset + 1, remainingNanos)) {
        return;
      }
    }
  }
}
