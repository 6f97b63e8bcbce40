package io.heliograph.server;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.state.ActivityRecorder;
import io.heliograph.analysis.state.WorkHistories;
import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.incidents.source.States;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.incidents.view.IncidentWatch;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Rounds;
import io.heliograph.tracestore.TraceStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five {@link TradingWeeks} pass through the stores and the leader's check of states. */
class TradingWeeksIT {

  /** Minutes between checks while nothing happens. A prime meets other times of day on each day. */
  private static final int STRIDE = Rounds.of(23, 4);

  private final Set<String> seen = new HashSet<>();
  private final List<String> notified = new ArrayList<>();
  private final Map<String, ZonedDateTime> outages = new HashMap<>();
  private ZonedDateTime time = TradingWeeks.START;
  private Set<String> abnormal = Set.of();
  private int closeChecks;
  private QueryFixture server;
  private WorkStates states;
  private ActivityRecorder recorder;
  private States incidents;
  private IncidentWatch watch;

  @BeforeEach
  void open(@TempDir Path directory) {
    QueryFixture.Setup usual = QueryFixture.Setup.DEFAULT;
    var pages =
        TraceStoreConfig.DEFAULT.pages().keeping(new Retention(Duration.ofDays(7), 1L << 30), 10);
    server =
        new QueryFixture(
            directory,
            new QueryFixture.Setup(
                new TraceStoreConfig(usual.traces().quietTime(), 2_000, pages),
                usual.logs(),
                usual.timeout(),
                usual.metrics(),
                usual.features()));
    server.server.detection.closures =
        at -> TradingWeeks.isHoliday(Instant.EPOCH.plusNanos(at).atZone(time.getZone()));
    advanceClock();
    restart();
    for (TradingWeeks.Work work : TradingWeeks.ALL) {
      if (!work.cron().isEmpty()) {
        String json =
            """
            {"service": "%s", "operation": "work", "cron": "%s", "timeZone": "Europe/Berlin"}\
            """
                .formatted(work.service(), work.cron());
        var _ =
            server.change(
                TENANT,
                new DocumentChange(
                    new DocumentKey("job-schedule", work.service(), ""), 0, "", json),
                UUID.randomUUID());
      }
    }
  }

  private void restart() {
    states =
        new WorkStates(
            server.shards(),
            server.documents(),
            server::change,
            server.server.detection,
            new WorkHistories());
    recorder = new ActivityRecorder(states, server.documents());
    Incidents stored =
        new Incidents(
            server.documents(),
            server::change,
            server.guard,
            server.shards().local().traces()::serviceNames);
    incidents = new States(new Trackers(stored));
    watch = new IncidentWatch(stored, (_, one) -> onNotification(one), true, () -> Instant.EPOCH);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void each_outage_notifies_once_and_nothing_else_does() throws Exception {
    TradingWeeks weeks = new TradingWeeks();
    for (int minute = 1; minute <= 35 * 1_440; minute++) {
      weeks.start(time);
      TradingWeeks.ALL.stream()
          .filter(one -> one.isDown(time))
          .forEach(one -> {
            outages.put(one.service(), time);
            closeChecks = 20;
          });
      time = time.plusMinutes(1);
      if (closeChecks-- > 0 || minute % STRIDE == 0) {
        advanceClock();
        server.send(Signal.TRACES, TENANT, weeks.ended(server.clock.unixNanos()));
        server.tick();
        check();
      }
      if (minute % 360 == 0) {
        server.checkpoint();
        server.shards().local().traces().rollups().updateAll(List.of());
      }
      if (minute % 10_000 == 0) {
        restart();
      }
    }
    assertThat(notified)
        .containsExactlyInAnyOrderElementsOf(
            TradingWeeks.ALL.stream()
                .flatMap(work ->
                    work.outages().stream()
                        .map(outage -> work.service() + " " + outage.substring(0, 5)))
                .toList());
    assertThat(server.shards().local().traces().serviceNames(TENANT).find("invoices"))
        .as("its only span has expired")
        .isEmpty();
  }

  private void advanceClock() {
    server.clock.advance(
        Duration.between(server.clock.instant(), time.toInstant().plusSeconds(25)));
    server.server.detection.now = server.clock.instant();
  }

  private void check() throws InterruptedException {
    long now = server.clock.unixNanos();
    var limits = new SearchBudget.Limits(Duration.ofMinutes(10), Long.MAX_VALUE, 1 << 26);
    try (SearchBudget budget =
        new SearchBudget(limits, new MemoryBudget(limits.memoryBytes()), System::nanoTime)) {
      Call call = new Call(TenantScope.all(TENANT), budget);
      WorkStates.Abnormal found = states.abnormal(call, now);
      assertThat(incidents.check(TENANT, () -> found, _ -> false, (cause, _) -> cause, now))
          .isEmpty();
      watch.poll(TENANT);
      recorder.record(call, now);
      Set<String> current =
          found.states().stream()
              .map(one -> one.getNode().getName() + one.getExpectation())
              .collect(Collectors.toSet());
      // A new state is checked every minute, as on a server, until it could have notified.
      closeChecks = abnormal.containsAll(current) ? closeChecks : Math.max(closeChecks, 6);
      abnormal = current;
    }
  }

  private void onNotification(Incident incident) {
    for (String service : incident.getServicesList()) {
      if (seen.add(incident.getId() + service)) {
        ZonedDateTime outage = outages.get(service);
        boolean isExpected = outage != null && time.isBefore(outage.plusHours(3));
        notified.add(
            service
                + " "
                + (isExpected
                    ? time.toString().substring(5, 10)
                    : time + " " + incident.getSummary()));
      }
    }
  }
}
