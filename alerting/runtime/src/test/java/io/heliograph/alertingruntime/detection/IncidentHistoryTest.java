package io.heliograph.alertingruntime.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document of an incident while a faulty version is deployed and rolled back. */
class IncidentHistoryTest {

  private static final String TENANT = DetectionFixture.TENANT;
  private static final long NANOS = 1_000_000_000;

  /** Midnight, after a day of training. */
  private static final long DEPLOY = TwoServices.START + 86_400;

  private static final Operation POST = new Operation("ledger", "Post", "SPAN_KIND_SERVER");
  private static final Operation ORDER = new Operation("orders", "Order", "SPAN_KIND_SERVER");

  /** The ledger's version, latency and error ratio, and the error ratio of its caller. */
  private record Phase(String version, double millis, double failing, double callerFailing) {}

  private static final Phase HEALTHY = new Phase("1.0", 8, 0, 0);

  @TempDir Path directory;
  private DetectionFixture server;
  private long now = TwoServices.START;

  @BeforeEach
  void open() {
    server = new DetectionFixture(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void pass(long seconds, Phase phase) throws InterruptedException {
    for (long end = now + seconds; now < end; ) {
      SpanSeries series = new SpanSeries();
      for (long batchEnd = Math.min(end, now + 3_600); now < batchEnd; now += Step.SECONDS) {
        SplittableRandom random = new SplittableRandom(now);
        long calls = 180L + random.nextInt(40);
        long errors = Math.round(phase.failing * calls);
        long callerErrors = Math.round(phase.callerFailing * calls);
        series
            .spans(now, POST, calls - errors, errors, phase.millis + 0.1 * random.nextDouble())
            .spans(now, ORDER, calls - callerErrors, callerErrors, 20)
            .version(now, "ledger", phase.version)
            .call(now, "orders", "ledger");
      }
      server.receive(series, now);
    }
    server.score();
  }

  private GetIncidentResponse stored() {
    assertThat(server.queries.incidents(TenantScope.all(TENANT))).hasSize(1);
    return server.queries.incidents(TenantScope.all(TENANT)).getFirst();
  }

  private String title() {
    String id = stored().getIncident().getId();
    return server
        .queries
        .incident(TenantScope.all(TENANT), id)
        .orElseThrow()
        .getIncident()
        .getTitle();
  }

  /** Each event with its seconds since the deploy, without sample and baseline. */
  private List<String> history() {
    return stored().getEventsList().stream()
        .map(event ->
            (event.getTimeUnixNano() / NANOS - DEPLOY)
                + " "
                + event.getText().replaceFirst(" (of|in) the last.*", ""))
        .toList();
  }

  @Test
  @Tag("slow")
  void acknowledgement_survives_updates_until_it_is_withdrawn() throws Exception {
    pass(86_400, HEALTHY);
    pass(120, new Phase("1.0", 24, 0, 0));
    String id = stored().getIncident().getId();

    assertThat(server.queries.acknowledge(TENANT, "none", false, "ann")).isEmpty();
    assertThat(server.queries.acknowledge(TENANT, id, false, "ann")).isPresent();
    assertThat(server.queries.acknowledge(TENANT, id, false, "ann")).isPresent();
    pass(120, new Phase("1.0", 48, 0.3, 0));
    assertThat(stored().getIncident().getAcknowledgement().getPrincipal()).isEqualTo("ann");

    assertThat(server.queries.acknowledge(TENANT, id, true, "bob")).isPresent();
    assertThat(stored().getIncident().hasAcknowledgement()).isFalse();
    assertThat(stored().getEventsList())
        .filteredOn(event -> !event.getPrincipal().isEmpty())
        .map(event -> event.getPrincipal() + ": " + event.getText())
        .containsExactly("ann: acknowledged", "bob: acknowledgement withdrawn");
  }

  @Test
  void incident_followsTheFault_andRecordsDeploysEscalationsAndRecovery() throws Exception {
    pass(86_400, HEALTHY);
    pass(120, new Phase("1.1", 24, 0, 0));
    assertThat(stored().getIncident().getSummary())
        .startsWith("ledger: typical latency of Post 24 ms");
    assertThat(stored().getIncident().getSeverity()).isEqualTo("warning");
    assertThat(title()).isEqualTo("ledger: 24 ms latency in Post since deploy 1.1");

    pass(60, new Phase("1.1", 48, 0, 0));
    assertThat(server.notified.getLast().getSummary())
        .startsWith("ledger: typical latency of Post 48 ms");

    pass(1_380, new Phase("1.1", 48, 0.3, 0.2));
    server.restart(true);
    pass(60, new Phase("1.1", 48, 0.05, 0.2));
    assertThat(stored().getIncident().getSummary())
        .startsWith("ledger: errors of Post 5")
        .endsWith("; typical latency of Post 48 ms; also affected: orders");
    assertThat(stored().getIncident().getSeverity()).isEqualTo("critical");

    pass(30, HEALTHY);
    server.restart(false);
    pass(270, HEALTHY);
    assertThat(stored().getIncident().getEndUnixNano()).isEqualTo((DEPLOY + 1_620) * NANOS);
    assertThat(stored().getIncident().getClosedUnixNano()).isZero();

    pass(10, HEALTHY);
    assertThat(stored().getIncident().getClosedUnixNano()).isEqualTo((DEPLOY + 1_920) * NANOS);
    assertThat(server.notified.getLast().getSummary())
        .contains("from 00:03:00 to 00:27:00 UTC (24 min)");
    assertThat(title())
        .matches("ledger: \\d+ % errors in Post after deploy 1\\.1; 2 services.* affected");
    assertThat(stored().getEventsList()).noneMatch(event -> event.getText().contains("UTC"));
    assertThat(history())
        .containsExactly(
            "0 ledger 1.1 deployed",
            "40 detected: ledger: typical latency of Post 24 ms",
            "210 new symptom: ledger: errors of Post 30 %",
            "210 severity raised to critical",
            "220 also affected: orders: errors of Order 20 %",
            "1620 ledger rolled back to 1.0",
            "1620 ledger recovered",
            "1620 orders recovered",
            "1930 resolved, lasted 27 min");
  }

  @Test
  void incidentStoredWithoutAnEnd_endedFiveMinutesBeforeItClosed() throws Exception {
    Incident released =
        Incident.newBuilder()
            .setId("old")
            .setStartUnixNano(NANOS)
            .setClosedUnixNano(1_000 * NANOS)
            .build();
    server.incidents.change(
        TENANT, "old", "", known -> known.toBuilder().setIncident(released).build());

    assertThat(stored().getIncident().getEndUnixNano()).isEqualTo(700 * NANOS);
  }
}
