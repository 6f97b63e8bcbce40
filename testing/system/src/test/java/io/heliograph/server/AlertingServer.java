package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.alertingruntime.rules.ReceiptDocuments;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.server.config.Settings;
import io.heliograph.server.document.LoggedDocuments;
import io.heliograph.server.document.Secrets;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreConfigs;
import io.heliograph.server.telemetry.SelfTelemetry;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/** The alerting components of one cluster member, with its own stores on a shared log. */
final class AlertingServer implements AutoCloseable {

  static final String TENANT = "default";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  final SwitchedLease lease;
  final Storage storage;
  final LoggedDocuments documents;
  final Incidents incidents;

  private final Closeables open = new Closeables();
  private final ConsumerAgents agents;
  private final SelfTelemetry telemetry;

  AlertingServer(Path directory, IngestLog log, Map<String, String> options) {
    this(directory, log, options, InstantSource.system());
  }

  AlertingServer(Path directory, IngestLog log, Map<String, String> options, InstantSource clock) {
    Settings settings = Settings.resolve(Optional.empty(), Map.of(), options);
    storage =
        open.add(
            Storage.open(
                StoreConfigs.storage(settings),
                directory,
                new Storage.Environment(
                    clock,
                    System::nanoTime,
                    new SplittableRandom(1),
                    LaneThreads.ofConsumer(Runnable::run),
                    Runnable::run,
                    1,
                    RemoteObjects.NONE,
                    RetentionGuard.none(),
                    LongUnaryOperator.identity())));
    agents =
        open.add(
            ConsumerAgents.start(
                log,
                storage.consumers(),
                DeadLetterDirectory.open(
                    directory.resolve(DataDirectory.SET_ASIDE), log.incarnation(), "test"),
                System::nanoTime));
    telemetry = open.add(SelfTelemetry.start(log, clock, "test", false));
    lease = new SwitchedLease(log);
    documents = new LoggedDocuments(log, storage.documents(), clock, TIMEOUT);
    incidents =
        new Incidents(
            storage.documents(), documents, RetentionGuard.none(), _ -> ServiceNames.NONE);
    BooleanSupplier isReady = () -> !agents.behind().containsKey(DocumentStore.NAME);
    Secrets secrets = new Secrets(directory.resolve("key"), storage.documents(), true);
    var _ =
        Alerting.open(
            settings,
            new Alerting.Dependencies(
                storage,
                storage.stores().shards(),
                agents,
                documents,
                isReady,
                secrets,
                lease,
                clock),
            telemetry.api().getMeter("test"),
            open);
  }

  /** Takes the lease as a real server does: when its stores have all that was written. */
  void take(long epoch) throws InterruptedException {
    assertThat(agents.awaitApplied(TIMEOUT)).isTrue();
    lease.hold(epoch);
  }

  /** Waits for an evaluation at a time after the call: one may run, and the next be overdue. */
  void awaitEvaluation() {
    double before = metric("heliograph_rules_evaluations");
    await().atMost(TIMEOUT).until(() -> metric("heliograph_rules_evaluations") >= before + 3);
  }

  /** The sum of a metric's series. */
  double metric(String name) {
    return telemetry
        .prometheusText()
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  List<Incident> incidents() {
    return incidents.all(TENANT).stream().map(GetIncidentResponse::getIncident).toList();
  }

  /** How many versions of receipts were written. */
  long receipts() {
    return storage
        .documents()
        .all(TENANT)
        .filter(document -> document.key().kind().equals(ReceiptDocuments.KIND))
        .mapToLong(DocumentVersion::version)
        .sum();
  }

  @Override
  public void close() {
    open.close();
  }
}
