package io.heliograph.server.rules;

import io.heliograph.alerting.RuleConfig;
import io.heliograph.alerting.RuleService;
import io.heliograph.alerting.delivery.Delivery;
import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleSettings;
import io.heliograph.alerting.evaluation.Watermark;
import io.heliograph.alerting.message.Pages;
import io.heliograph.alerting.notification.IncidentNotice;
import io.heliograph.alerting.notification.Notifier;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alerting.notification.TenantNotifier;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.gateway.prometheus.RuleEngine;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.QueryService;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.AlertTrials;
import io.heliograph.query.call.Budgets;
import io.heliograph.receiver.ingest.Tenants;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.incident.IncidentBook;
import io.heliograph.storage.TenantName;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.api.metrics.Meter;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules of all tenants that have some, of files and of documents, and who is told of their
 * alerts. Thread-safe.
 */
public final class ServerRules implements RuleEngine, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ServerRules.class);

  /** Rules get this part of the memory that queries have, beside it. */
  private static final int MEMORY_SHARE = 2;

  private final Settings settings;
  private final Surroundings surroundings;
  private final NotifierConfig config;
  private final Notifier notifier;
  private final AlertQueries queries;
  private final Budgets budgets;
  private final Semaphore turns = new Semaphore(Runtime.getRuntime().availableProcessors(), true);
  private final SortedMap<String, TenantRules> tenants = new ConcurrentSkipListMap<>();
  private final List<AlertDocumentWatch> watches = new ArrayList<>();
  private final List<Runnable> chores = new CopyOnWriteArrayList<>();
  private final List<Runnable> lateWrites = new CopyOnWriteArrayList<>();

  private ServerRules(Settings settings, Surroundings surroundings) {
    this.settings = settings;
    this.surroundings = surroundings;
    this.config = notifierConfig(settings, surroundings);
    this.budgets = budgets(settings);
    this.queries = surroundings.queries();
    this.notifier = Notifier.open(config);
  }

  /**
   * The dependencies of rules. All stay open until they are closed.
   *
   * @param watermark of the stores
   * @param areDocumentsReady whether their store has all changes that were made before the start
   * @param secrets puts the values of a tenant's secrets where a text names them
   * @param servers keeps the alerts that fire
   */
  public record Surroundings(
      IngestLog log,
      QueryService.Stores stores,
      Watermark watermark,
      BooleanSupplier areDocumentsReady,
      BinaryOperator<String> secrets,
      Servers servers,
      InstantSource clock) {

    private AlertQueries queries() {
      return new AlertQueries(stores.traces(), stores.logs(), stores.metrics(), clock);
    }
  }

  /**
   * The previews of rules and the tests of receivers.
   *
   * @throws ConfigException if something is wrong with an address of the settings
   */
  public static AlertTrials trials(Settings settings, Surroundings surroundings) {
    return new RuleTrials(
        surroundings.queries(),
        notifierConfig(settings, surroundings),
        surroundings.secrets,
        surroundings.clock);
  }

  /**
   * Reads the rule files that the settings name, and begins to evaluate them; documents follow as
   * soon as they are known.
   *
   * @throws ConfigException if something is wrong with a file or an address
   */
  public static ServerRules open(Settings settings, Surroundings surroundings) {
    ServerRules rules = new ServerRules(settings, surroundings);
    boolean isOpen = false;
    try {
      files(settings).forEach(rules::open);
      rules.watches.add(
          AlertDocumentWatch.start(
              surroundings.stores.documents(),
              surroundings.areDocumentsReady,
              rules::tenant,
              rules::repeat));
      isOpen = true;
      return rules;
    } catch (RuleFileException e) {
      throw new ConfigException("rules: " + e.getMessage());
    } finally {
      if (!isOpen) {
        rules.close();
      }
    }
  }

  private static NotifierConfig notifierConfig(Settings settings, Surroundings surroundings) {
    UnaryOperator<String> secrets = text -> surroundings.secrets.apply(Tenants.DEFAULT, text);
    return new NotifierConfig(
        Stream.<Destination>concat(
                receivers(settings, ConfigKey.ALERTS_ALERTMANAGERS, secrets).stream()
                    .map(Destination.Alertmanager::new),
                receivers(settings, ConfigKey.ALERTS_WEBHOOKS, secrets).stream()
                    .map(Destination.Webhook::new))
            .toList(),
        new TreeMap<>(settings.pairs(ConfigKey.ALERTS_EXTERNAL_LABELS)),
        address(ConfigKey.EXTERNAL_URL, ServerTls.externalUrl(settings)),
        Delivery.DEFAULT,
        ServerTls.outgoingIfSet(settings));
  }

  private static List<ReceiverAddress> receivers(
      Settings settings, ConfigKey key, UnaryOperator<String> secrets) {
    try {
      return settings.list(key).stream().map(text -> ReceiverAddress.of(text, secrets)).toList();
    } catch (IllegalArgumentException e) {
      throw new ConfigException(key.key() + ": " + e.getMessage());
    }
  }

  /** An address may hold a password: it is not repeated when it is wrong. */
  private static URI address(ConfigKey key, String text) {
    try {
      URI address = URI.create(text.replaceFirst("/+$", ""));
      if (List.of("http", "https").contains(String.valueOf(address.getScheme()))
          && address.getHost() != null) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, as other addresses are that make no sense.
    }
    throw new ConfigException(key.key() + ": no address (expected: such as http://HOST:PORT)");
  }

  /** The pages that a tenant's messages lead to. */
  static Pages pages(NotifierConfig config, String tenant) {
    return new Pages(config.externalUrl(), tenant.equals(Tenants.DEFAULT) ? "" : tenant);
  }

  /** The rules of a tenant; begins with none if there are no files. */
  private synchronized TenantRules tenant(String name) {
    TenantRules known = tenants.get(name);
    return known == null ? open(name, List.of()) : known;
  }

  private TenantRules open(String tenant, List<String> files) {
    RuleSeries series =
        new RuleSeries(surroundings.stores.metrics(), queries, tenant, budgets, turns);
    RuleResults results = new RuleResults(surroundings.log, tenant, surroundings.clock);
    RuleSettings common = RuleSettings.of(config.externalLabels(), config.externalUrl());
    Pages pages = pages(config, tenant);
    return switch (surroundings.servers) {
      case Servers.One(IncidentBook incidents, ReceiptDocuments receipts) -> {
        TenantNotifier told =
            new TenantNotifier(notifier, pages, receipts.of(tenant), (_, alert) -> alert);
        AlertListener alerts = new IncidentAlerts(tenant, incidents, pages, told);
        yield open(tenant, files, common, ports(series, results, alerts), told);
      }
      case Servers.Several several -> {
        SharedAlerts alerts = new SharedAlerts(tenant, several, notifier, pages);
        LeasedResults leased = new LeasedResults(results, series, several.lease());
        lateWrites.add(leased::writeMissed);
        yield open(
            tenant, files, common.shared(), ports(series, leased, alerts), alerts.notifier());
      }
    };
  }

  private RulePorts ports(RuleSeries series, ResultWriter results, AlertListener alerts) {
    return new RulePorts(series, results, surroundings.watermark, alerts, surroundings.clock);
  }

  private TenantRules open(
      String tenant,
      List<String> files,
      RuleSettings common,
      RulePorts ports,
      TenantNotifier told) {
    RuleConfig rules = new RuleConfig(files, settings.duration(ConfigKey.RULES_INTERVAL), common);
    TenantRules opened =
        new TenantRules(
            RuleService.open(rules, ports), told, text -> surroundings.secrets.apply(tenant, text));
    tenants.put(tenant, opened);
    return opened;
  }

  private static Budgets budgets(Settings settings) {
    MemoryBudget memory =
        new MemoryBudget(settings.sizeBytes(ConfigKey.QUERY_MAX_MEMORY) / MEMORY_SHARE);
    return new Budgets(
        new SearchBudget.Limits(
            settings.duration(ConfigKey.QUERY_TIMEOUT),
            settings.sizeBytes(ConfigKey.QUERY_MAX_DECODED_SIZE),
            settings.count(ConfigKey.QUERY_MAX_ROWS),
            memory.limitBytes()),
        memory,
        System::nanoTime,
        SearchBudget.THREAD_EACH);
  }

  /** Paths and patterns of rule files by tenant. */
  private static Map<String, List<String>> files(Settings settings) {
    Map<String, List<String>> files = new TreeMap<>();
    List<String> ofDefault = settings.list(ConfigKey.RULES_FILES);
    if (!ofDefault.isEmpty()) {
      files.put(Tenants.DEFAULT, ofDefault);
    }
    settings
        .pairs(ConfigKey.RULES_TENANT_FILES)
        .forEach((tenant, pattern) -> {
          if (!TenantName.isValid(tenant) || files.putIfAbsent(tenant, List.of(pattern)) != null) {
            throw new ConfigException(
                "%s: '%s' (expected: a tenant other than those of %s)"
                    .formatted(
                        ConfigKey.RULES_TENANT_FILES.key(), tenant, ConfigKey.RULES_FILES.key()));
          }
        });
    return files;
  }

  /** Tells people of an incident that the detection has opened, changed or closed. */
  public void tell(String tenant, IncidentNotice incident, long unixMillis) {
    TenantNotifier told = tenant(tenant).notifier();
    switch (surroundings.servers) {
      case Servers.One _ -> told.follow(incident, unixMillis);
      case Servers.Several _ -> told.tell(incident, unixMillis);
    }
  }

  private void repeat() {
    run(chores);
    long now = surroundings.clock.millis();
    tenants.values().forEach(tenant -> tenant.notifier().repeat(now));
    run(lateWrites);
  }

  private static void run(List<Runnable> chores) {
    for (Runnable chore : chores) {
      try {
        chore.run();
      } catch (RuntimeException e) {
        // The outermost loop of the thread: the next time may go well.
        log.warn("not all that the lease's holder does is done", e);
      }
    }
  }

  /** Has something run every second, once receivers and silences are known. */
  public void everySecond(Runnable chore) {
    chores.add(chore);
  }

  /** The name of a silence that covers labels; empty if what has them is told. */
  public Optional<String> silence(String tenant, Map<String, String> labels, long unixMillis) {
    TenantRules rules = tenants.get(tenant);
    return rules == null ? Optional.empty() : rules.notifier().silence(labels, unixMillis);
  }

  @Override
  public Function<Labels, Optional<String>> silences(String tenant) {
    long now = surroundings.clock.millis();
    return labels -> silence(tenant, labels.toMap(), now);
  }

  /** Registers the metrics of rules and notifications. */
  public void register(Meter meter) {
    RuleMetrics.register(meter, tenants, this::statistics);
  }

  /** How telling goes, by receiver: several tenants may have the same. */
  private List<DeliveryStatistics> statistics() {
    Map<String, DeliveryStatistics> receivers = new TreeMap<>();
    Stream.concat(
            notifier.statistics().stream(),
            tenants.values().stream().flatMap(tenant -> tenant.notifier().statistics().stream()))
        .forEach(one -> receivers.merge(one.receiver(), one, DeliveryStatistics::plus));
    return List.copyOf(receivers.values());
  }

  @Override
  public List<GroupStatus> groups(String tenant) {
    TenantRules rules = tenants.get(tenant);
    return rules == null ? List.of() : rules.service().groups();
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

  /** Stops the rules, then tells what is still to be told. Idempotent. */
  @Override
  public void close() {
    watches.forEach(AlertDocumentWatch::close);
    tenants.values().forEach(TenantRules::close);
    notifier.close();
  }
}
