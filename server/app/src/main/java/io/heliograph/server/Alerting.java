package io.heliograph.server;

import com.google.common.collect.SetMultimap;
import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alertingruntime.detection.DetectionQueries;
import io.heliograph.alertingruntime.detection.ServerDetection;
import io.heliograph.alertingruntime.detection.decision.ClusterRole;
import io.heliograph.alertingruntime.detection.step.SpanMetricSteps;
import io.heliograph.alertingruntime.errors.ErrorAlerts;
import io.heliograph.alertingruntime.health.BackgroundCheck;
import io.heliograph.alertingruntime.health.CheckHealth;
import io.heliograph.alertingruntime.leader.LeaderChecks;
import io.heliograph.alertingruntime.rules.Deployment;
import io.heliograph.alertingruntime.rules.IncidentReceivers;
import io.heliograph.alertingruntime.rules.LogOutage;
import io.heliograph.alertingruntime.rules.ReceiptDocuments;
import io.heliograph.alertingruntime.rules.RulesConfig;
import io.heliograph.alertingruntime.rules.ServerRules;
import io.heliograph.alertingruntime.rules.TenantCauses;
import io.heliograph.alertingruntime.rules.TenantReceivers;
import io.heliograph.analysis.errors.ErrorDocuments;
import io.heliograph.analysis.slo.SloRecorder;
import io.heliograph.analysis.state.ActivityRecorder;
import io.heliograph.analysis.state.WorkHistories;
import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.IncompleteCheckException;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.cluster.Lease;
import io.heliograph.incidents.cause.IncidentCauses;
import io.heliograph.incidents.cause.StoredCauses;
import io.heliograph.incidents.source.Alerts;
import io.heliograph.incidents.source.StateCauses;
import io.heliograph.incidents.source.States;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.incidents.view.IncidentWatch;
import io.heliograph.incidents.work.IncidentApi;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryService;
import io.heliograph.query.alert.AlertTester;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardWatermark;
import io.heliograph.query.shard.Shards;
import io.heliograph.receiver.ingest.InternalRequests;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.document.DocumentMemory;
import io.heliograph.server.document.LoggedDocuments;
import io.heliograph.server.document.Secrets;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.HeapShares;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.telemetry.Published;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Rules, anomaly detection and their incidents, wired to each other and to the stores. Thread-safe.
 *
 * @param tester previews rules and tests receivers
 * @param detectionQueries serves requests about incidents and baselines
 * @param documents changes documents for the API, and enforces the bindings of secrets
 * @param health the outcomes of the background checks
 * @param histories kept up to date by the check of states, and shared with queries
 */
record Alerting(
    ServerRules rules,
    AlertTester tester,
    DetectionQueries detectionQueries,
    IncidentApi.Dependencies incidentApi,
    Alerts alerts,
    DocumentChanges documents,
    CheckHealth health,
    WorkHistories histories,
    List<LimitSource> limits) {

  private static final Duration INDEXING_WAIT = Duration.ofSeconds(5);

  /**
   * The dependencies of alerting. They must stay open until alerting is closed.
   *
   * @param documents writes users' document changes, on any server
   * @param areDocumentsReady whether the document store has applied all changes from before startup
   * @param lease its holder writes rule results and sends notifications
   */
  record Dependencies(
      Storage storage,
      Shards shards,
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

    /** Whether the leader's tasks that read spans or log records may run. */
    boolean leadsWithAllStores() {
      return lease.isHeldWithAllStores() && areDocumentsReady.getAsBoolean();
    }
  }

  /**
   * Starts rules, incident tracking and anomaly detection.
   *
   * @param open collects the resources to close
   */
  static Alerting open(Settings settings, Dependencies dependencies, Meter meter, Closeables open) {
    Storage storage = dependencies.storage();
    InstantSource clock = dependencies.clock();
    Lease lease = dependencies.lease();
    DocumentMemory documentMemory = open.add(dependencies.documents().memory());
    LoggedDocuments leased = dependencies.documents().through(lease.log());
    Function<String, ServiceNames> names = dependencies.shards().local().traces()::serviceNames;
    Incidents incidents =
        new Incidents(storage.documents(), dependencies.documents(), storage.guard(), names);
    Incidents leaderIncidents =
        dependencies.isShared()
            ? new Incidents(storage.documents(), leased, storage.guard(), names)
            : incidents;
    CheckHealth health = new CheckHealth(clock);
    health.register(meter);
    ReceiptDocuments receipts =
        open.add(
            ReceiptDocuments.start(
                storage.documents(),
                leased,
                lease,
                health.of(BackgroundCheck.RECEIPTS, lease::isHeld),
                storage.guard().limited(clock)));
    Trackers trackers = new Trackers(leaderIncidents);
    BooleanSupplier isLeader =
        () -> lease.isHeld() && dependencies.areDocumentsReady().getAsBoolean();
    Alerts alerts =
        open.add(
            new Alerts(trackers, isLeader, health.of(BackgroundCheck.INCIDENTS, isLeader), clock)
                .start());
    alerts.limitTo(documentMemory::incidentRoomBytes);
    Deployment deployment =
        dependencies.isShared()
            ? new Deployment.Cluster(
                lease, alerts, receipts, new LogOutage(lease, System::nanoTime))
            : new Deployment.Single(alerts, receipts);
    RulesConfig config = RulesSettings.read(settings, dependencies.secrets()::expand);
    TenantReceivers receivers =
        new TenantReceivers(
            storage.documents(),
            dependencies.documents(),
            dependencies.secrets()::expand,
            config.notifier(),
            RulesSettings.destinationPolicy(settings));
    QueryService.Stores stores =
        new QueryService.Stores(dependencies.shards(), storage.documents());

    IncidentCauses causes =
        open.add(
            IncidentCauses.start(
                leaderIncidents,
                new StoredCauses(stores, dependencies.agents()),
                dependencies::leadsWithAllStores,
                health.of(BackgroundCheck.ROOT_CAUSES),
                settings.duration(ConfigKey.ALERTS_ROOT_CAUSE_TIMEOUT),
                clock));
    ServerRules.Dependencies ruleDependencies =
        new ServerRules.Dependencies(
            lease.log(),
            stores,
            watermark(dependencies.agents(), stores),
            dependencies.areDocumentsReady(),
            receivers,
            deployment,
            scope -> new TenantCauses(causes, scope),
            health.of(BackgroundCheck.NOTIFICATIONS),
            DataDirectory.upgradedAt(storage.root()),
            clock);
    ServerRules rules = open.add(openRules(config, ruleDependencies));
    rules.register(meter);
    rules.everySecond(documentMemory::count);
    LeaderChecks.Leader leader =
        new LeaderChecks.Leader(
            dependencies::leadsWithAllStores,
            config.limits(),
            HeapShares.ofThisProcess().checkBytes(settings),
            health,
            clock);
    ErrorAlerts errors =
        open.add(
            ErrorAlerts.start(
                dependencies.shards(), new ErrorDocuments(storage.documents(), leased), leader));
    rules.everySecond(tenant -> errors.forEachNotice(tenant, rules::notifyError));
    var _ = open.add(recordSlos(dependencies, ruleDependencies.watermark(), leader));
    IncidentReceivers notifier = new IncidentReceivers(rules, storage.documents(), clock);
    rules.everySecond(
        new IncidentWatch(incidents, notifier::send, dependencies.isShared(), clock)::poll);
    ClusterRole clusterRole = new ClusterRole(dependencies.isShared(), lease::epoch, leased);
    Optional<ServerDetection> detection =
        settings.enabled(ConfigKey.DETECTION_ENABLED)
            ? Optional.of(open.add(detection(dependencies, trackers, clusterRole, health)))
            : Optional.empty();
    detection.ifPresent(running ->
        running.register(
            meter,
            open.add(Published.start("incidents", Duration.ofSeconds(5), running::openIncidents))));
    DetectionQueries queries = new DetectionQueries(incidents, notifier, clock, () -> detection);
    WorkHistories histories = new WorkHistories();
    if (detection.isPresent()) {
      WorkStates states =
          new WorkStates(dependencies.shards(), storage.documents(), leased, queries, histories);

      var _ =
          open.add(
              watchStates(
                  states,
                  new ActivityRecorder(states, storage.documents()),
                  new States(trackers),
                  detection.get(),
                  ruleDependencies.watermark(),
                  leader));
    }
    List<LimitSource> limits = new ArrayList<>(List.of(errors, rules.limits(), incidents));
    detection.ifPresent(limits::add);
    return new Alerting(
        rules,
        rules.tester(),
        queries,
        new IncidentApi.Dependencies(
            incidents,
            trackers,
            isLeader,
            notifier,
            tenant -> ServerRules.pages(config.notifier(), tenant)),
        alerts,
        receivers.checkedChanges(),
        health,
        histories,
        limits);
  }

  /** Spans that wait for indexing must not be recorded as missing, so a lag postpones a round. */
  private static LeaderChecks recordSlos(
      Dependencies dependencies, DataWatermark watermark, LeaderChecks.Leader leader) {
    InstantSource clock = dependencies.clock();
    SloRecorder recorder =
        new SloRecorder(
            dependencies.shards(),
            dependencies.storage().documents(),
            dependencies.documents(),
            clock,
            (tenant, metrics) ->
                InternalRequests.append(
                        dependencies.lease().log(),
                        Signal.METRICS,
                        tenant,
                        UnixNanos.of(clock.instant()),
                        metrics)
                    .join()
                    .ifPresent(rejected -> {
                      throw new IncompleteCheckException("ingest log: " + rejected.reason());
                    }));
    return LeaderChecks.start(
        BackgroundCheck.SLO_COUNTS,
        "slo-counts",
        SloRecorder.INTERVAL,
        leader,
        recorder::tenants,
        (call, _) -> {
          if (watermark.mark(Language.TRACEQL).awaitApplied(INDEXING_WAIT)) {
            recorder.record(call);
          }
        });
  }

  /**
   * Spans that wait for indexing must not look like silence, so a lag leaves only the workloads to
   * check.
   */
  private static LeaderChecks watchStates(
      WorkStates states,
      ActivityRecorder recorder,
      States incidents,
      ServerDetection detection,
      DataWatermark watermark,
      LeaderChecks.Leader leader) {
    return LeaderChecks.start(
        BackgroundCheck.STATES,
        "state-watch",
        States.INTERVAL,
        leader,
        () -> states.tenantsToCheck(detection.tenantNames()),
        (call, now) -> {
          SetMultimap<String, String> trained = detection.trainedServices(call.tenant());
          Predicate<SubjectState> isTrained =
              state ->
                  !Collections.disjoint(
                      trained.get(state.getNode().getName()), List.of("", state.getEnvironment()));
          StateCauses causes = detection.causes(call.tenant());
          Optional<String> omission;
          try {
            if (!watermark.mark(Language.TRACEQL).awaitApplied(INDEXING_WAIT)) {
              throw new IncompleteCheckException("indexing of traces lags");
            }
            omission =
                incidents.check(
                    call.tenant(), () -> states.abnormal(call, now), isTrained, causes, now);
          } catch (RuntimeException e) {
            var _ =
                incidents.check(
                    call.tenant(),
                    () -> states.abnormalWorkloads(call, now),
                    isTrained,
                    causes,
                    now);
            throw e;
          }
          if (omission.isPresent()) {
            throw new IncompleteCheckException(omission.get());
          }
          recorder.record(call, now);
        },
        WorkStates.UPDATES_PER_MINUTE,
        (call, now) -> {
          if (watermark.mark(Language.TRACEQL).awaitApplied(INDEXING_WAIT)) {
            states.refresh(call, now);
          }
        });
  }

  private static ServerRules openRules(
      RulesConfig config, ServerRules.Dependencies ruleDependencies) {
    try {
      return ServerRules.open(config, ruleDependencies);
    } catch (RuleFileException e) {
      throw new ConfigException("rules: " + e.getMessage());
    }
  }

  private static ServerDetection detection(
      Dependencies dependencies, Trackers trackers, ClusterRole clusterRole, CheckHealth health) {
    Storage storage = dependencies.storage();
    Metrics metrics = new Metrics(dependencies.shards());
    return ServerDetection.start(
        storage.root().resolve(DataDirectory.DETECTION),
        new ServerDetection.Dependencies(
            metrics,
            SpanMetricSteps.of(metrics),
            storage.documents(),
            dependencies.documents(),
            dependencies.areDocumentsReady(),
            trackers,
            clusterRole,
            health,
            dependencies.clock()));
  }

  /**
   * On this server, a rule waits only for the store that it queries. The results of rules are in
   * this server's shard, so a mark for them ignores the other shards.
   */
  private static DataWatermark watermark(ConsumerAgents agents, QueryService.Stores stores) {
    return new DataWatermark() {
      @Override
      public Mark mark() {
        return mark(Signal.METRICS);
      }

      @Override
      public Mark mark(Language language) {
        Signal signal = ServerRules.signalOf(language);
        Mark local = mark(signal);
        ShardWatermark otherShards = stores.shards().watermark(signal.label());
        long remote = otherShards.mark();
        return timeout -> {
          otherShards.await(remote);
          return local.awaitApplied(timeout);
        };
      }

      private Mark mark(Signal signal) {
        LogEnds received = agents.acknowledged();
        return timeout -> agents.of(signal.label()).awaitApplied(received, timeout);
      }
    };
  }
}
