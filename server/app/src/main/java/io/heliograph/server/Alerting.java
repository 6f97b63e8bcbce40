package io.heliograph.server;

import io.heliograph.alerting.evaluation.Watermark;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alertingruntime.detection.DetectionAnswers;
import io.heliograph.alertingruntime.detection.ServerDetection;
import io.heliograph.alertingruntime.detection.incident.AlertTelling;
import io.heliograph.alertingruntime.detection.incident.IncidentWatch;
import io.heliograph.alertingruntime.detection.incident.Sharing;
import io.heliograph.alertingruntime.detection.incident.Telling;
import io.heliograph.alertingruntime.detection.step.SpanSteps;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.alertingruntime.incident.RuleIncidents;
import io.heliograph.alertingruntime.incident.SharedRuleIncidents;
import io.heliograph.alertingruntime.rules.LogOutage;
import io.heliograph.alertingruntime.rules.ReceiptDocuments;
import io.heliograph.alertingruntime.rules.RulesConfig;
import io.heliograph.alertingruntime.rules.ServerRules;
import io.heliograph.alertingruntime.rules.Servers;
import io.heliograph.alertingruntime.rules.TenantReceivers;
import io.heliograph.cluster.Lease;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.query.QueryService;
import io.heliograph.query.alert.AlertTrials;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.document.LoggedDocuments;
import io.heliograph.server.document.Secrets;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Storage;
import io.heliograph.storage.LogEnds;
import io.opentelemetry.api.metrics.Meter;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Rules, anomaly detection and their incidents, wired to each other and to the stores. Thread-safe.
 *
 * @param trials previews rules and tests receivers
 * @param answers serves requests about incidents and baselines
 * @param documents changes documents for the API, and enforces the bindings of secrets
 */
record Alerting(
    ServerRules rules, AlertTrials trials, DetectionAnswers answers, DocumentChanges documents) {

  /**
   * The dependencies of alerting. They must stay open until alerting is closed.
   *
   * @param documents writes users' document changes, on any server
   * @param areDocumentsReady whether the document store has applied all changes from before startup
   * @param lease its holder writes rule results and sends notifications
   */
  record Surroundings(
      Storage storage,
      ConsumerAgents agents,
      LoggedDocuments documents,
      BooleanSupplier areDocumentsReady,
      Secrets secrets,
      Lease lease,
      InstantSource clock) {

    /** Whether the server is in a cluster. A single server's lease uses the plain ingest log. */
    boolean isShared() {
      return !lease.log().equals(storage.ingestLog());
    }
  }

  /**
   * Starts rules, incident tracking and anomaly detection.
   *
   * @param open collects the resources to close
   */
  static Alerting open(Settings settings, Surroundings around, Meter meter, Closeables open) {
    Storage storage = around.storage();
    InstantSource clock = around.clock();
    Lease lease = around.lease();
    LoggedDocuments leased = around.documents().through(lease.log());
    Incidents incidents = new Incidents(storage.documents(), around.documents(), storage.guard());
    Incidents own =
        around.isShared() ? new Incidents(storage.documents(), leased, storage.guard()) : incidents;
    ReceiptDocuments receipts =
        open.add(
            ReceiptDocuments.start(
                storage.documents(), leased, lease, storage.guard().limited(clock)));
    Servers servers =
        around.isShared()
            ? new Servers.Several(
                lease,
                open.add(SharedRuleIncidents.start(own, lease, clock)),
                receipts,
                new LogOutage(lease, System::nanoTime))
            : new Servers.One(
                open.add(RuleIncidents.start(own, around.areDocumentsReady(), clock)), receipts);
    RulesConfig config = RulesSettings.read(settings, around.secrets()::expand);
    TenantReceivers receivers =
        new TenantReceivers(
            storage.documents(),
            around.documents(),
            around.secrets()::expand,
            config.notifier(),
            RulesSettings.destinationPolicy(settings));
    ServerRules.Surroundings ruled =
        new ServerRules.Surroundings(
            lease.log(),
            storage.stores(),
            watermark(around.agents(), storage.stores()),
            around.areDocumentsReady(),
            receivers,
            servers,
            clock);
    ServerRules rules = open.add(openRules(config, ruled));
    rules.register(meter);
    Telling telling = telling(around, rules, incidents);
    Sharing sharing = new Sharing(around.isShared(), lease::epoch, leased);
    Optional<ServerDetection> detection =
        settings.enabled(ConfigKey.DETECTION_ENABLED)
            ? Optional.of(open.add(detection(around, own, telling, sharing)))
            : Optional.empty();
    detection.ifPresent(running -> running.register(meter));
    return new Alerting(
        rules,
        ServerRules.trials(config, ruled),
        new DetectionAnswers(incidents, telling, clock, () -> detection),
        receivers.checkedChanges());
  }

  private static ServerRules openRules(RulesConfig config, ServerRules.Surroundings ruled) {
    try {
      return ServerRules.open(config, ruled);
    } catch (RuleFileException e) {
      throw new ConfigException("rules: " + e.getMessage());
    }
  }

  private static Telling telling(Surroundings around, ServerRules rules, Incidents incidents) {
    Telling telling = new AlertTelling(rules, around.clock());
    if (!around.isShared()) {
      return telling;
    }
    IncidentWatch watch =
        new IncidentWatch(around.storage().documents(), incidents, telling, around.clock());
    rules.everySecond(watch::look);
    return watch;
  }

  private static ServerDetection detection(
      Surroundings around, Incidents incidents, Telling telling, Sharing sharing) {
    Storage storage = around.storage();
    return ServerDetection.start(
        storage.root().resolve(DataDirectory.DETECTION),
        new ServerDetection.Surroundings(
            storage.metrics(),
            SpanSteps.of(storage.metrics()),
            storage.documents(),
            around.documents(),
            around.areDocumentsReady(),
            incidents,
            telling,
            sharing,
            around.clock()));
  }

  /** A rule waits only for the store that it queries; the lag of other stores doesn't matter. */
  private static Watermark watermark(ConsumerAgents agents, QueryService.Stores stores) {
    return new Watermark() {
      @Override
      public Mark mark() {
        return mark(Language.PROMQL);
      }

      @Override
      public Mark mark(Language language) {
        LogConsumer store =
            switch (language) {
              case PROMQL -> stores.metrics().consumer();
              case LOGQL -> stores.logs().consumer();
              case TRACEQL -> stores.traces().consumer();
            };
        LogEnds received = agents.acknowledged();
        return patience -> agents.awaitApplied(store.name(), received, patience);
      }
    };
  }
}
