package io.heliograph.alertingruntime.rules;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Table;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.notification.ReceiverDraft;
import io.heliograph.alerting.notification.Silence;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.JsonObject;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.team.Teams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  private static final Set<String> KINDS =
      Set.of(
          AlertDocuments.RULE,
          AlertDocuments.RULE_FILE,
          AlertDocuments.RECEIVER,
          AlertDocuments.SILENCE,
          AlertDocuments.SLO,
          DocumentKey.TEAM);

  private final DocumentStore documents;
  private final Function<String, TenantRules> tenants;
  private final Teams teams;
  private final Runnable repeat;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** The versions in use, by tenant and document. Confined to the thread. */
  private final Map<String, Map<DocumentKey, Long>> versions = new HashMap<>();

  /** Whether this is the first poll, whose documents may predate startup. */
  private boolean isFirst = true;

  private AlertDocumentWatch(
      DocumentStore documents,
      BooleanSupplier isReady,
      Function<String, TenantRules> tenants,
      Runnable repeat) {
    this.documents = documents;
    this.tenants = tenants;
    this.teams = new Teams(documents);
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
      Map<DocumentKey, Long> found = new HashMap<>();
      documents
          .all(tenant)
          .filter(document -> KINDS.contains(document.key().kind()) && !document.key().isPrivate())
          .forEach(document -> found.put(document.key(), document.version()));
      if (!found.equals(versions.getOrDefault(tenant, Map.of()))) {
        use(tenant, found);
        versions.put(tenant, found);
      }
    } catch (RuntimeException e) {
      // Outermost loop of the thread: the next poll may succeed.
      log.warn("loading the alerting documents of tenant {} failed; will retry", tenant, e);
    }
  }

  private void use(String tenant, Map<DocumentKey, Long> found) {
    TenantRules rules = tenants.apply(tenant);
    List<UserRule> userRules = new ArrayList<>();
    Table<String, String, ReceiverDraft> receivers = HashBasedTable.create();
    ListMultimap<String, Silence> silences = ArrayListMultimap.create();
    Map<String, ServiceScope> scopes =
        Maps.toMap(teams.all(tenant).keySet(), team -> teams.scope(tenant, team).services());
    Maps.filterKeys(found, key -> !key.kind().equals(DocumentKey.TEAM))
        .forEach((key, version) -> {
          String json = documents.read(tenant, key, version).map(Document::json).orElse("");
          String team = JsonObject.team(json).orElse("");
          try {
            // The documents of an absent team have no effect.
            var _ = teams.scope(tenant, team);
            switch (key.kind()) {
              case AlertDocuments.RECEIVER -> {
                AlertReceiver receiver = AlertDocuments.receiver(json);
                if (!receiver.getPaused()) {
                  receivers.put(team, key.name(), rules.receivers().draft(tenant, receiver));
                }
              }
              case AlertDocuments.SILENCE ->
                  silences.put(
                      team, AlertMessages.silence(key.name(), AlertDocuments.silence(json)));
              default ->
                  rules(tenant, key, json, rules.service().interval())
                      .forEach(rule -> userRules.add(rule.ownedBy(team)));
            }
          } catch (RuntimeException e) {
            // Another version may have validated this document. It must not block the others.
            String problem = String.valueOf(e.getMessage());
            if (Set.of(AlertDocuments.RULE, AlertDocuments.RULE_FILE, AlertDocuments.SLO)
                .contains(key.kind())) {
              userRules.add(
                  AlertMessages.unreadable(key.toString(), problem)
                      .ownedBy(scopes.containsKey(team) ? team : ""));
            } else if (!version.equals(versions.getOrDefault(tenant, Map.of()).get(key))) {
              log.warn("ignoring invalid document {} of tenant {}: {}", key, tenant, problem);
            }
          }
        });
    rules.teams().use(scopes, receivers, silences);
    rules.service().use(userRules, !isFirst);
  }

  private static List<UserRule> rules(
      String tenant, DocumentKey key, String json, Duration interval) {
    return switch (key.kind()) {
      case AlertDocuments.RULE ->
          List.of(AlertMessages.rule(key.toString(), AlertDocuments.rule(json)));
      case AlertDocuments.RULE_FILE ->
          UserRule.ofFile(key.toString(), AlertDocuments.ruleFile(json).getText(), interval);
      default -> SloRules.of(key, json, tenant);
    };
  }

  /** Stops the thread after the current poll. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
