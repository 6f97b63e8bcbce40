package io.heliograph.alertingruntime.rules;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.documentstore.DocumentStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that polls all tenants' documents for teams, rules, SLOs, receivers and silences, and
 * applies changes. Personal documents are ignored. Thread-safe.
 */
final class AlertDocumentWatch implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(AlertDocumentWatch.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final DocumentStore documents;
  private final Function<String, TenantRules> tenants;

  private final Runnable repeat;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** The definitions in use, by tenant. Confined to the thread. */
  private final Map<String, AlertDefinitions> definitions = new HashMap<>();

  /** Whether this is the first poll, whose documents may predate startup. */
  private boolean isFirst = true;

  private AlertDocumentWatch(
      DocumentStore documents,
      BooleanSupplier isReady,
      Function<String, TenantRules> tenants,
      Runnable repeat) {
    this.documents = documents;
    this.tenants = tenants;

    this.repeat = repeat;
    this.thread = Thread.ofVirtual().name("alert-documents").unstarted(() -> run(isReady));
  }

  /**
   * Starts the thread.
   *
   * @param isReady whether the store has all changes from before startup
   * @param tenants opens the rules of a tenant, or returns them if they are open
   * @param repeat sends the notifications that are due; called after each poll
   */
  static AlertDocumentWatch start(
      DocumentStore documents,
      BooleanSupplier isReady,
      Function<String, TenantRules> tenants,
      Runnable repeat) {
    AlertDocumentWatch watch = new AlertDocumentWatch(documents, isReady, tenants, repeat);
    watch.thread.start();
    return watch;
  }

  private void run(BooleanSupplier isReady) {
    try {
      while (!isReady.getAsBoolean()) {
        if (closing.await(100, MILLISECONDS)) {
          return;
        }
      }
      do {
        documents.tenants().forEach(this::poll);
        isFirst = false;
        repeat.run();
      } while (!closing.await(INTERVAL.toMillis(), MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll(String tenant) {
    try {
      if (definitions.containsKey(tenant) || AlertDefinitions.exist(tenant, documents)) {
        use(tenants.apply(tenant), definitions.computeIfAbsent(tenant, this::open));
      }
    } catch (RuntimeException e) {
      definitions.computeIfPresent(tenant, (_, _) -> open(tenant));
      // Outermost loop of the thread: the next poll may succeed.
      log.warn("loading the alerting documents of tenant {} failed; will retry", tenant, e);
    }
  }

  private AlertDefinitions open(String tenant) {
    TenantRules rules = tenants.apply(tenant);
    return new AlertDefinitions(
        tenant,
        documents,
        rules.service().interval(),
        receiver -> rules.receivers().draft(tenant, receiver));
  }

  private void use(TenantRules rules, AlertDefinitions defined) {
    AlertDefinitions.Changes changes = defined.update();
    if (changes.ofNotifications()) {
      rules.teams().use(defined.scopes(), defined.receivers(), defined.silences());
    }
    if (changes.ofRules()) {
      rules.service().use(defined.rules(), !isFirst);
    }
  }

  /** Stops the thread after the current poll. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
