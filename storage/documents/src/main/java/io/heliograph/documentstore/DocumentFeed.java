package io.heliograph.documentstore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Notifies subscribers of document changes. Thread-safe. */
final class DocumentFeed {

  private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

  /**
   * The changes of one tenant's documents. It keeps the last pending change of each document, so
   * that a slow subscriber misses versions but no document.
   */
  private final class Subscription implements DocumentSubscription {

    private final String tenant;
    private final Map<DocumentKey, DocumentVersion> changed = new LinkedHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasChanged = lock.newCondition();

    Subscription(String tenant) {
      this.tenant = tenant;
    }

    void publish(DocumentVersion version) {
      lock.lock();
      try {
        changed.remove(version.key());
        changed.put(version.key(), version);
        hasChanged.signalAll();
      } finally {
        lock.unlock();
      }
    }

    @Override
    public List<DocumentVersion> next(Duration timeout) throws InterruptedException {
      long nanos = timeout.toNanos();
      lock.lock();
      try {
        while (changed.isEmpty() && nanos > 0) {
          nanos = hasChanged.awaitNanos(nanos);
        }
        List<DocumentVersion> taken = new ArrayList<>(changed.values());
        changed.clear();
        return taken;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void close() {
      subscriptions.remove(this);
    }
  }

  DocumentSubscription subscribe(String tenant) {
    Subscription subscription = new Subscription(tenant);
    subscriptions.add(subscription);
    return subscription;
  }

  void publish(String tenant, DocumentVersion version) {
    for (Subscription subscription : subscriptions) {
      if (subscription.tenant.equals(tenant)) {
        subscription.publish(version);
      }
    }
  }
}
