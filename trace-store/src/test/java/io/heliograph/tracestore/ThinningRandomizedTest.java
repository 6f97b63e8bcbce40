package io.heliograph.tracestore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import io.heliograph.base.file.StorageException;
import io.heliograph.storage.Retention;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two replicas with different pages keep exactly the spans that a plain evaluation keeps, and count
 * as a store that was never thinned: with crashes, late spans, lanes, eviction and restores.
 */
@Tag("slow")
class ThinningRandomizedTest {

  private static final long SECOND = 1_000_000_000;

  /** A span, and the period of the log in which it was sent. Each period has its own partitions. */
  private record Sent(SentSpan span, int period) {

    long startUnixNanos() {
      return span.span().getStartTimeUnixNano();
    }
  }

  private final SplittableRandom random = Seeds.random("ThinningRandomizedTest");

  @Test
  void replicas_keepWhatThePlainEvaluationKeeps_andAllCounts() throws IOException {
    for (int round = Rounds.of(3, 60); round > 0; round--) {
      new History().run();
    }
  }

  private final class History {

    final MemoryObjects objects = new MemoryObjects(FaultFileSystem.create().path("/scratch"));
    final ThinnedStore leader = new ThinnedStore(50, Retention.UNLIMITED, objects);
    final ThinnedStore follower =
        new ThinnedStore(17, TestStore.SMALL.pages(), objects, /* hasBothOrders= */ true);
    final ThinnedStore whole = new ThinnedStore(50, Retention.UNLIMITED, objects);
    final List<ThinnedStore> replicas = List.of(leader, follower);
    final List<ThinnedStore> all = List.of(leader, follower, whole);
    final Map<Long, List<Sent>> traces = new TreeMap<>();
    final Set<Long> removed = new HashSet<>();
    int period;
    int thinnedPeriods;

    void run() throws IOException {
      try (leader;
          follower;
          whole) {
        int lanes = 1 + random.nextInt(2);
        all.forEach(each -> each.store.changeLanes(lanes));
        sendPeriod();
        sendPeriod();
        for (int stage = 1; stage <= Thinning.REWRITES_MAX; stage++) {
          sendPeriod();
          for (ThinnedStore replica : replicas) {
            disturb(replica);
          }
          thin(stage);
          for (ThinnedStore replica : replicas) {
            check(replica);
            disturb(replica);
            check(replica);
          }
          assertThat(names(follower)).isEqualTo(names(leader));
        }
        assertThat(removed).hasSizeGreaterThan(traces.size() / 3);
      }
    }

    /** Sends traces of a client and a server span. Some of the latter are late by periods. */
    void sendPeriod() {
      for (int request = 0; request < 3; request++) {
        List<Span> clients = new ArrayList<>();
        List<Span> servers = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
          long trace = traces.size() + 1L;
          traces.put(trace, new ArrayList<>());
          clients.add(span(trace, 1, 0, TestSpans.BASE + random.nextLong(7_200 * SECOND)));
          if (random.nextInt(8) > 0) {
            servers.add(
                span(
                    trace,
                    2,
                    1,
                    clients.getLast().getStartTimeUnixNano() + random.nextLong(100 * SECOND)));
          }
        }
        send("gateway", clients);
        servers.addAll(lateSpans(thinnedPeriods, period));
        send("orders", servers);
        // These change no call, because frozen rollups are not corrected.
        send(
            "gateway",
            lateSpans(0, thinnedPeriods).stream()
                .map(span -> span.toBuilder().setKindValue(1).build())
                .toList());
      }
      all.forEach(each -> each.pass(Duration.ofMinutes(2)));
      period++;
    }

    /** Second spans for some stored traces of a range of periods. */
    List<Span> lateSpans(int fromPeriod, int toPeriod) {
      return traces.entrySet().stream()
          .filter(trace ->
              trace.getValue().size() == 1
                  && Range.closedOpen(fromPeriod, toPeriod)
                      .contains(trace.getValue().getFirst().period()))
          .filter(trace -> !removed.contains(trace.getKey()) && random.nextInt(6) == 0)
          .map(trace ->
              span(trace.getKey(), 2, 1, trace.getValue().getFirst().startUnixNanos() + SECOND))
          .toList();
    }

    Span span(long trace, long id, long parent, long start) {
      return TestSpans.span(trace, id, parent).toBuilder()
          .setKindValue(parent == 0 ? 3 : 2)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + random.nextInt(5))
          .setStatus(Status.newBuilder().setCodeValue(random.nextInt(10) == 0 ? 2 : 1))
          .build();
    }

    void send(String service, List<Span> spans) {
      TracesData request = TestSpans.request(service, spans);
      for (SentSpan span : SentSpan.of(request)) {
        long trace = TraceId.at(span.span().getTraceId().toByteArray(), 0).low();
        requireNonNull(traces.get(trace)).add(new Sent(span, period));
      }
      all.forEach(each -> each.store.send(request));
    }

    void disturb(ThinnedStore replica) throws IOException {
      if (random.nextBoolean()) {
        replica.rollUp();
        replica.store.compact();
      }
      for (SealedUnit unit : replica.units()) {
        if (unit.remote().isEmpty() && random.nextInt(3) == 0) {
          replica.evict(unit);
        }
      }
      switch (random.nextInt(3)) {
        case 0 -> replica.restore();
        case 1 -> replica.restart(replica.files.powerLoss(random.nextLong()));
        default -> {}
      }
    }

    /** Keeps failed traces and a sample. Spans that arrive after the planning stay. */
    void thin(int stage) throws IOException {
      double rate = 0.4 / (stage * stage);
      TimeRange range =
          new TimeRange(TestSpans.BASE + random.nextLong(600 * SECOND), Long.MAX_VALUE);
      long[] failed =
          traces.keySet().stream().filter(this::hasFailed).mapToLong(ThinnedStore::hash).toArray();
      Thinning decision =
          leader.plan(ThinnedStore.WEEK.multipliedBy(stage), range, rate, TraceSet.of(failed));
      traces.forEach((trace, spans) -> {
        boolean isWhole =
            spans.stream()
                .allMatch(span ->
                    span.period() == spans.getFirst().period()
                        && range.contains(span.startUnixNanos()));
        if (isWhole && !hasFailed(trace) && !TraceSet.isSampled(ThinnedStore.hash(trace), rate)) {
          removed.add(trace);
        }
      });
      thinnedPeriods = period;
      long later = traces.size() + 1L;
      traces.put(later, new ArrayList<>());
      send("gateway", List.of(span(later, 1, 0, TestSpans.BASE + 1_000 * SECOND)));
      for (ThinnedStore replica : replicas) {
        replica.files.failOperation(
            replica.files.operations() + random.nextInt(250), DiskFault.CRASH);
        execute(replica, decision);
      }
    }

    boolean hasFailed(long trace) {
      return requireNonNull(traces.get(trace)).stream()
          .anyMatch(sent -> sent.span().span().getStatus().getCodeValue() == 2);
    }

    void execute(ThinnedStore replica, Thinning decision) throws IOException {
      try {
        replica.decide(decision);
        replica.step();
        if (random.nextInt(3) == 0) {
          replica.restore();
        }
        replica.settle();
      } catch (StorageException | IOException | UncheckedIOException e) {
        assertThat(replica.files.hasCrashed()).as(e.toString()).isTrue();
      }
      replica.restart(replica.files.powerLoss(random.nextLong()));
      replica.settle();
      assertThat(replica.status().partitions()).noneMatch(ThinningStatus.Partition::isPending);
    }

    void check(ThinnedStore replica) throws IOException {
      traces.forEach((trace, spans) ->
          assertThat(replica.store.trace(TestSpans.traceId(trace)))
              .as("trace " + trace)
              .containsExactlyInAnyOrderElementsOf(
                  removed.contains(trace) ? List.of() : spans.stream().map(Sent::span).toList()));
      whole.store.tick();
      assertThat(replica.counts(TimeRange.ALL)).isEqualTo(whole.counts(TimeRange.ALL));
      replica.rollUp();
      assertThat(replica.counts(TimeRange.ALL)).isEqualTo(whole.counts(TimeRange.ALL));
      assertThat(replica.scan(TimeRange.ALL).thinned()).hasSize(1);
    }

    List<String> names(ThinnedStore replica) {
      return replica.units().stream().map(unit -> unit.name() + " " + unit.items()).toList();
    }
  }
}
