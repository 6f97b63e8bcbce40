package io.heliograph.alertingruntime.rules;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.alerting.RuleConfig;
import io.heliograph.alerting.RuleService;
import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleSettings;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup;
import io.heliograph.alerting.notification.Delivery;
import io.heliograph.alerting.notification.ErrorNotice;
import io.heliograph.alerting.notification.IncidentNotice;
import io.heliograph.alerting.notification.Notifier;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alerting.notification.OutageNotice;
import io.heliograph.alerting.notification.ReceiverFailure;
import io.heliograph.alerting.notification.Silence;
import io.heliograph.alerting.notification.SilenceMatch;
import io.heliograph.alerting.notification.TenantNotifier;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alertingruntime.prometheus.RuleEngine;
import io.heliograph.alertingruntime.rules.BuiltInAlerts.Condition;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.process.StateMemory;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.QueryService;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.AlertTester;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.team.Teams;
import io.heliograph.receiver.ingest.Tenants;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.api.metrics.Meter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the rules of all tenants, from files and documents, and sends their notifications.
 * Thread-safe.
 */
public final class ServerRules implements RuleEngine, AutoCloseable {

  private final RulesConfig settings;
  private final Dependencies dependencies;
  private final NotifierConfig config;
  private final Notifier notifier;
  private final AlertQueries queries;
  private final Teams teams;

  private final BaselineQuota baselines;
  private final RuleSlots slots = new RuleSlots(ProcessBudget.OF_THIS_PROCESS.threads());
  private final SortedMap<String, TenantRules> tenants = new ConcurrentSkipListMap<>();
  private final List<AlertDocumentWatch> watches = new ArrayList<>();
  private final List<TenantLoop.Task> periodicTasks = new CopyOnWriteArrayList<>();
  private final Map<String, List<TenantLoop.Task>> lateWrites = new ConcurrentHashMap<>();

  /** By tenant: the built-in alerts that its next round sends. */
  private final Map<String, Map<Condition, OutageNotice>> outages = new ConcurrentHashMap<>();

  private final BuiltInAlerts builtIn = new BuiltInAlerts();
  private volatile List<ServerProblem> problems = List.of();

  private ServerRules(RulesConfig settings, Dependencies dependencies) {
    this.settings = settings;
    this.dependencies = dependencies;
    this.config = settings.notifier();

    this.baselines =
        new BaselineQuota(
            AnomalousValues.totalSeriesMax(ProcessBudget.OF_THIS_PROCESS),
            StateMemory.OF_THIS_PROCESS.newPart(),
            dependencies.clock);
    this.queries = dependencies.queries();
    this.teams = new Teams(dependencies.stores.documents());
    this.notifier = Notifier.open(config);
  }

  /**
   * The dependencies of rules. They must stay open until the rules are closed.
   *
   * @param watermark the data watermark of the stores
   * @param areDocumentsReady whether the document store has applied all changes from before startup
   * @param servers records the firing alerts
   * @param causes returns the root cause lookup for a scope
   * @param upgradedAt as {@link RuleSettings#upgradedAt}
   */
  public record Dependencies(
      IngestLog log,
      QueryService.Stores stores,
      DataWatermark watermark,
      BooleanSupplier areDocumentsReady,
      TenantReceivers receivers,
      Deployment servers,
      Function<TenantScope, CauseLookup> causes,
      TenantLoop.Outcomes outcomes,
      long upgradedAt,
      InstantSource clock) {

    private AlertQueries queries() {
      return new AlertQueries(stores.shards(), clock);
    }

    private ClockOffsets clocks() {
      return new ClockOffsets(stores.shards(), clock);
    }
  }

  /** The previews of rules and the tests of receivers. */
  public AlertTester tester() {
    return new RuleTrials(
        dependencies.queries(),
        dependencies.clocks(),
        settings.notifier(),
        dependencies.receivers,
        this::mutingSilences,
        this::matches,
        this::failures,
        dependencies.clock);
  }

  /**
   * Reads the configured rule files and starts evaluating them. Rules in documents start once the
   * document store is ready.
   *
   * @throws RuleFileException if a rule file is invalid
   */
  public static ServerRules open(RulesConfig settings, Dependencies dependencies) {
    ServerRules rules = new ServerRules(settings, dependencies);
    boolean isOpen = false;
    try {
      settings.files().forEach(rules::open);
      rules.watches.add(
          AlertDocumentWatch.start(
              dependencies.stores.documents(),
              dependencies.areDocumentsReady,
              rules::tenant,
              new TenantLoop("alert-documents", dependencies.outcomes, dependencies.clock),
              rules::checkOutages,
              rules::repeat,
              dependencies.clock));
      isOpen = true;
      return rules;
    } finally {
      if (!isOpen) {
        rules.close();
      }
    }
  }

  /** The UI pages that a tenant's messages link to. */
  public static UiLinks pages(NotifierConfig config, String tenant) {
    return new UiLinks(config.externalUrl(), tenant.equals(Tenants.DEFAULT) ? "" : tenant);
  }

  /** Returns a tenant's rules, and opens an empty set if it has none yet. */
  private synchronized TenantRules tenant(String name) {
    TenantRules known = tenants.get(name);
    return known == null ? open(name, List.of()) : known;
  }

  private TenantRules open(String tenant, List<String> files) {
    RuleSeries series =
        new RuleSeries(
            queries,
            dependencies.clocks(),
            dependencies.stores.shards(),
            team -> scopeOfRules(tenant, team),
            budgets(settings.limits()),
            slots.ofNewTenant(),
            KnownGroups.GROUPS_MAX,
            baselines,
            StateMemory.OF_THIS_PROCESS.ofTenant(tenant),
            new AtomicReference<>(Set.of()));
    RuleResults results = new RuleResults(dependencies.log, tenant, teams, dependencies.clock);
    RuleSettings common =
        RuleSettings.of(config.externalLabels(), config.externalUrl())
            .upgraded(dependencies.upgradedAt);
    UiLinks pages = pages(config, tenant);
    Consumer<Delivery> deliveries =
        delivery -> dependencies.servers.alerts().deliveries(tenant).add(delivery);
    return switch (dependencies.servers) {
      case Deployment.Single single -> {
        IncidentAlerts alerts =
            new IncidentAlerts(
                tenant, single.alerts(), single.receipts().of(tenant, deliveries), notifier, pages);
        yield open(tenant, files, common, ports(series, results, alerts), alerts.notifier());
      }
      case Deployment.Cluster cluster -> {
        OutageReceipts receipts =
            new OutageReceipts(
                cluster.receipts().of(tenant, deliveries), cluster.lease(), cluster.outage());

        IncidentAlerts alerts =
            new IncidentAlerts(tenant, cluster.alerts(), receipts, notifier, pages);
        LeasedResults leased = new LeasedResults(results, series, cluster.lease());
        lateWrites.put(tenant, List.of(_ -> receipts.flush(), _ -> leased.writeMissed()));
        yield open(
            tenant, files, common.shared(), ports(series, leased, alerts), alerts.notifier());
      }
    };
  }

  /**
   * Until the next poll, a deleted team's rules still run, and must not read its successor's data.
   */
  private TenantScope scopeOfRules(String tenant, String team) {
    TenantScope scope = teams.scope(tenant, team);
    checkArgument(
        scope.isAll() || tenant(tenant).teams().inUse(scope.services()).contains(team),
        "team: %s was deleted",
        team);
    return scope;
  }

  private RulePorts ports(RuleSeries series, ResultWriter results, AlertListener alerts) {
    return new RulePorts(series, results, dependencies.watermark, alerts, dependencies.clock);
  }

  private TenantRules open(
      String tenant,
      List<String> files,
      RuleSettings common,
      RulePorts ports,
      TenantNotifier tenantNotifier) {
    TeamNotifications ofTeams =
        new TeamNotifications(
            tenantNotifier,
            services ->
                dependencies.causes.apply(
                    new TenantScope(tenant, services.knowing(() -> serviceNames(tenant)))),
            () -> serviceNames(tenant));
    RuleConfig rules = new RuleConfig(files, settings.interval(), common, FileErrors::reason);
    TenantRules opened =
        new TenantRules(
            RuleService.open(rules, ports), tenantNotifier, ofTeams, dependencies.receivers);
    tenants.put(tenant, opened);
    return opened;
  }

  /** Each tenant has its own memory, so that its rules cannot make another tenant's fail. */
  private static Budgets budgets(SearchBudget.Limits limits) {
    MemoryBudget memory = ProcessBudget.MEMORY.part(limits.memoryBytes());
    return new Budgets(limits, memory, System::nanoTime, SearchBudget.THREAD_EACH);
  }

  /**
   * Notifies of an incident that anomaly detection has opened, changed or closed.
   *
   * @param found returns the incident as a scope sees it, if it does
   */
  public void sendNotification(
      String tenant, Function<ServiceScope, Optional<IncidentNotice>> found, long unixMillis) {
    ServiceNames names = serviceNames(tenant);
    Function<ServiceScope, Optional<IncidentNotice>> notice =
        scope -> found.apply(scope.knowing(() -> names));
    IncidentNotice incident = notice.apply(ServiceScope.ALL).orElseThrow();
    tenant(tenant).teams().notifyIncident(incident, notice, unixMillis);
    tenant(tenant).notifier().sendNotification(incident, unixMillis);
  }

  /** Notifies of an error group's alert. Must be called every few seconds while it fires. */
  public void notifyError(String tenant, ErrorNotice found) {
    ErrorNotice error =
        new ErrorNotice(
            found.groupId(),
            found.isRegression(),
            found.labels().containsKey("service_namespace")
                ? found.labels()
                : serviceNames(tenant).split(found.labels()),
            found.summary(),
            found.startsAt(),
            found.resolvedAt());
    tenant(tenant).notifier().notifyError(error, dependencies.clock.millis());
    tenant(tenant).teams().notifyError(error, dependencies.clock.millis());
  }

  private ServiceNames serviceNames(String tenant) {
    return dependencies.stores.shards().local().traces().serviceNames(tenant);
  }

  /** Queues the built-in alerts, and returns the tenants that have rules or may have receivers. */
  private Set<String> checkOutages() {
    long now = dependencies.clock.millis();
    if (dependencies.servers instanceof Deployment.Cluster cluster) {
      cluster.outage().check(now).ifPresent(this::queue);
    }
    builtIn.check(conditions(), this::isSender, now).forEach(this::queue);
    return tenants.keySet();
  }

  private void queue(OutageNotice outage) {
    // The receivers of the settings get it through this tenant, even if it has no rules.
    var _ = tenant(Tenants.DEFAULT);
    Condition condition = new Condition(outage.kind(), outage.subject());
    tenants.keySet().forEach(tenant -> outages(tenant).put(condition, outage));
  }

  private Map<Condition, OutageNotice> outages(String tenant) {
    return outages.computeIfAbsent(tenant, _ -> new ConcurrentHashMap<>());
  }

  private void repeat(String tenant) throws InterruptedException {
    List<TenantLoop.Task> tasks = new ArrayList<>(periodicTasks);
    TenantRules rules = tenants.get(tenant);
    if (rules != null) {
      InstantSource clock = dependencies.clock;
      tasks.add(_ -> notifyOutages(outages(tenant), rules.notifier()));
      tasks.add(
          _ -> rules.notifier().notifyLimited(rules.service().limitedGroups(), clock.millis()));
      tasks.add(_ -> rules.notifier().repeat(clock.millis()));
      tasks.addAll(lateWrites.getOrDefault(tenant, List.of()));
    }
    TenantLoop.runAll(tenant, tasks);
  }

  private void notifyOutages(Map<Condition, OutageNotice> queued, TenantNotifier tenantNotifier) {
    queued.forEach((condition, outage) -> {
      tenantNotifier.notifyOutage(outage, dependencies.clock.millis());
      queued.remove(condition, outage);
    });
  }

  /** Replaces the problems of servers, from which built-in alerts fire. */
  public void report(List<ServerProblem> current) {
    problems = List.copyOf(current);
  }

  private List<Condition> conditions() {
    List<Condition> conditions = new ArrayList<>();
    for (int shard : dependencies.stores.shards().unready()) {
      conditions.add(new Condition(OutageNotice.Kind.SHARD, Integer.toString(shard)));
    }
    for (ServerProblem problem : problems) {
      OutageNotice.Kind.named(problem.getAlert())
          .ifPresent(kind -> conditions.add(new Condition(kind, problem.getServer())));
    }
    return conditions;
  }

  /** Full disks can leave a cluster without a leader, so each server also reports its own. */
  private boolean isSender(Condition condition) {
    return !(dependencies.servers instanceof Deployment.Cluster cluster)
        || cluster.outage().epoch() != 0
        || condition.equals(new Condition(OutageNotice.Kind.DISK_FULL, cluster.lease().name()));
  }

  /**
   * Registers a task that runs every second for each tenant, once its receivers and silences are
   * loaded.
   */
  public void everySecond(TenantLoop.Task task) {
    periodicTasks.add(task);
  }

  /** Returns the name of a silence that matches the labels; empty if they are not silenced. */
  public Optional<String> silence(TenantScope scope, Map<String, String> labels, long unixMillis) {
    TenantRules rules = tenants.get(scope.tenant());
    return rules == null
        ? Optional.empty()
        : rules.teams().silence(scope.services(), labels, unixMillis);
  }

  /** The name of a silence that suppresses an incident for the receivers of a scope. */
  public Optional<String> silence(TenantScope scope, IncidentNotice incident, long unixMillis) {
    return Optional.ofNullable(tenants.get(scope.tenant()))
        .flatMap(rules -> rules.teams().silence(scope.services(), incident, unixMillis));
  }

  @Override
  public Function<Labels, Optional<String>> silences(String tenant) {
    long now = dependencies.clock.millis();
    return labels -> silence(TenantScope.all(tenant), labels.toMap(), now);
  }

  /** The limits that the rules of all tenants share. */
  public LimitSource limits() {
    return baselines;
  }

  /** Registers the metrics of rules and notifications. */
  public void register(Meter meter) {
    RuleMetrics.register(meter, tenants, this::statistics);
  }

  /** Delivery statistics, summed by receiver, because tenants may share a receiver. */
  private List<DeliveryStatistics> statistics() {
    Map<String, DeliveryStatistics> receivers = new TreeMap<>();
    Stream.concat(
            notifier.statistics().stream(),
            tenants.values().stream().flatMap(tenant -> tenant.notifier().statistics().stream()))
        .forEach(one -> receivers.merge(one.receiver(), one, DeliveryStatistics::plus));
    return List.copyOf(receivers.values());
  }

  @Override
  public List<GroupStatus> groups(String tenant, ServiceScope scope) {
    TenantRules rules = tenants.get(tenant);
    List<GroupStatus> all = rules == null ? List.of() : rules.service().groups();
    if (rules != null && !scope.isAll()) {
      List<String> own = rules.teams().inUse(scope);
      return all.stream().flatMap(group -> ScopedRules.restrict(group, own).stream()).toList();
    }
    return teams.areUsedBy(tenant)
        ? all.stream().map(group -> ScopedRules.withMissingTeams(group, teams, tenant)).toList()
        : all;
  }

  private List<ReceiverFailure> failures(TenantScope scope) {
    TenantRules rules = tenants.get(scope.tenant());
    return rules == null ? List.of() : rules.teams().failures(scope.services());
  }

  /** Firing alerts appear twice: first from the notifier, and then among the alerts of rules. */
  private Stream<SilenceMatch> matches(TenantScope scope, Silence silence) {
    TenantRules rules = tenants.get(scope.tenant());
    List<Labels> labels = ScopedRules.alertLabels(groups(scope.tenant(), scope.services()));
    return rules == null
        ? Stream.empty()
        : Stream.concat(
            rules.teams().matches(scope.services(), silence),
            SilenceMatch.of(silence, labels.stream(), false));
  }

  private Set<String> mutingSilences(TenantScope scope) {
    TenantRules rules = tenants.get(scope.tenant());
    List<Labels> labels = ScopedRules.alertLabels(groups(scope.tenant(), scope.services()));
    return rules == null
        ? Set.of()
        : rules.teams().mutingSilences(scope.services(), labels, dependencies.clock.millis());
  }

  @Override
  public List<String> alertmanagers() {
    return notifier.alertmanagers();
  }

  @Override
  public void reload() {
    List<String> problems = new ArrayList<>();
    for (TenantRules tenant : tenants.values()) {
      try {
        tenant.service().reload();
      } catch (RuleFileException e) {
        problems.addAll(e.problems());
      }
    }
    if (!problems.isEmpty()) {
      throw new RuleFileException(problems);
    }
  }

  /** Stops the rules, then sends pending notifications. Idempotent. */
  @Override
  public void close() {
    watches.forEach(AlertDocumentWatch::close);
    tenants.values().forEach(TenantRules::close);
    notifier.close();
    baselines.release();
  }

  /** The signal that a rule in this language reads, and whose stores it waits for. */
  public static Signal signalOf(Language language) {
    return switch (language) {
      case PROMQL -> Signal.METRICS;
      case LOGQL -> Signal.LOGS;
      case TRACEQL, CLOCKS -> Signal.TRACES;
    };
  }
}
