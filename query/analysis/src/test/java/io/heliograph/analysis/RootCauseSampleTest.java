package io.heliograph.analysis;

import static io.heliograph.analysis.CauseStory.FAULT_UNIX_NANOS;
import static io.heliograph.analysis.CauseStory.LENGTH_NANOS;
import static io.heliograph.analysis.CauseStory.in;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.analysis.cause.sample.LogSample;
import io.heliograph.analysis.cause.sample.LogSampler;
import io.heliograph.analysis.cause.sample.SpanSample;
import io.heliograph.analysis.cause.sample.SpanSampler;
import io.heliograph.analysis.change.ComparedRanges;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCause.MissingData;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.document.Notes;
import io.heliograph.storage.budget.Overload;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root-cause analysis with samples that are smaller than the data, on one shard and on three. */
class RootCauseSampleTest {

  private static final int SHARDS = 3;
  private static final int SLICE_SPANS = 600;
  private static final int SAMPLE_SPANS = 4_000;
  private static final int SLICE_RECORDS = 200;
  private static final TimeRange RANGE =
      new TimeRange(FAULT_UNIX_NANOS, FAULT_UNIX_NANOS + LENGTH_NANOS);

  private final RandomGenerator random = Seeds.random("root cause samples");

  private ShardedFixture single;
  private ShardedFixture sharded;
  private DocumentStore documents;
  private CauseStory story;

  @BeforeEach
  void open(@TempDir Path directory) {
    single = AnalysisFixture.cluster(directory.resolve("single"), 1);
    sharded = AnalysisFixture.cluster(directory.resolve("sharded"), SHARDS);
    documents = DocumentStore.open(directory.resolve("documents"), () -> 0);
    // Each instance goes to any shard, so traces are split as they are after a change of the map.
    story =
        new CauseStory((signal, data) -> {
          single.send(0, signal, TENANT, data);
          sharded.send(random.nextInt(SHARDS), signal, TENANT, data);
        });
  }

  @AfterEach
  void close() {
    documents.close();
    sharded.close();
    single.close();
  }

  private static <T> T read(ShardedFixture fixture, Function<Call, T> reader) {
    return read(fixture, 0, reader);
  }

  /** Reads in a call that has already used a share of its time. */
  private static <T> T read(ShardedFixture fixture, double usedShare, Function<Call, T> reader) {
    AtomicLong nanos = new AtomicLong();
    fixture.tick();
    long memoryBytes = 64L << 20;
    SearchBudget.Limits limits =
        new SearchBudget.Limits(QueryFixture.TIMEOUT, Long.MAX_VALUE, memoryBytes);
    try (SearchBudget budget =
        new SearchBudget(limits, new MemoryBudget(memoryBytes), nanos::get)) {
      nanos.set((long) (usedShare * limits.time().toNanos()));
      return reader.apply(new Call(TenantScope.all(TENANT), budget));
    }
  }

  private static LogSampler logs(ShardedFixture fixture) {
    return new LogSampler(fixture.front().shards(), SLICE_RECORDS);
  }

  private static SpanSampler spans(ShardedFixture fixture) {
    return new SpanSampler(fixture.front().shards(), SLICE_SPANS, SAMPLE_SPANS);
  }

  private static int spanCount(SpanSample sample) {
    return sample.traces().stream().mapToInt(trace -> trace.spans().size()).sum();
  }

  private RootCause analyse(ShardedFixture fixture) {
    return analyse(fixture, CauseStory.request());
  }

  private RootCause analyse(ShardedFixture fixture, FindRootCauseRequest.Builder request) {
    RootCauses causes = new RootCauses(spans(fixture), logs(fixture), new Notes(documents));
    return read(fixture, call -> causes.find(call, request.setLimit(20).build())).getRootCause();
  }

  @Test
  @Tag("slow")
  void sampleIsBounded_andResultsAreEqualOnAnyNumberOfShards() {
    story.before(600, _ -> {});
    sharded.checkpoint();
    story.after(
        600,
        in(
            "ledger",
            ledger -> {
              ledger.logs.add("failed to lock account");
              ledger.exception = ledger.venue.equals("XLON") ? "Deadlock" : "";
            }));

    SpanSample sample = read(single, call -> spans(single).sample(call, RANGE, Filter.ALL));
    RootCause cause = analyse(single);

    SpanSampler uncut = new SpanSampler(single.front().shards(), 10 * SLICE_SPANS, SAMPLE_SPANS);
    assertThat(spanCount(read(single, call -> uncut.sample(call, RANGE, Filter.ALL))))
        .isBetween(SAMPLE_SPANS - 20, SAMPLE_SPANS);
    assertThat(spanCount(sample)).isBetween(SAMPLE_SPANS / 2 - 20, SAMPLE_SPANS / 2);
    assertThat(sample.tracesPerSecond()).isBetween(0.8, 1.2);
    assertThat(sample)
        .isEqualTo(read(sharded, call -> spans(sharded).sample(call, RANGE, Filter.ALL)));
    assertThat(cause.getSummary()).startsWith("The likely root cause is ledger: ");
    assertThat(cause.getSuspects(0).getDetailsList())
        .anyMatch(one -> one.getText().contains("XLON"));
    assertThat(analyse(sharded)).isEqualTo(cause);
  }

  @Test
  @Tag("slow")
  void slowAnalysis_readsLess_andSaysSo() {
    story.before(600, _ -> {});
    story.after(600, in("ledger", ledger -> ledger.exception = "Deadlock"));
    RootCauses causes = new RootCauses(spans(single), logs(single), new Notes(documents));
    Function<Call, List<Object>> analysis =
        call -> {
          RootCause cause = causes.find(call, CauseStory.request().build()).getRootCause();
          return List.of(
              cause.getSuspects(0).getService(), cause.getMissingData(), call.shards().warnings());
        };
    Function<Call, Integer> spanCount =
        call -> spanCount(spans(single).sample(call, RANGE, Filter.ALL));

    assertThat(read(single, 0.09, analysis))
        .containsExactly("ledger", MissingData.MISSING_DATA_UNSPECIFIED, List.of());
    assertThat(read(single, 0.11, analysis))
        .containsExactly("ledger", MissingData.MISSING_DATA_NOT_READ, List.of(Overload.REDUCED));
    assertThat(read(single, 0.11, spanCount)).isBetween(SAMPLE_SPANS / 4 - 20, SAMPLE_SPANS / 4);
    assertThat(read(single, 0.16, spanCount)).isBetween(SAMPLE_SPANS / 16 - 20, SAMPLE_SPANS / 16);
    assertThat(
            read(single, 0.11, call -> logs(single).sample(call, RANGE, Filter.ALL))
                .all()
                .records())
        .hasSizeBetween(11 * SLICE_RECORDS / 5, 11 * SLICE_RECORDS / 4);
  }

  /** The scope has one span, so only the ranking of all services can be reduced. */
  @Test
  @Tag("slow")
  void rankingOfAScopedAnalysis_hasItsOwnTime() {
    story.before(300, _ -> {}).after(300, _ -> {});
    TracesData.Builder data = TracesData.newBuilder();
    data.addResourceSpansBuilder()
        .setResource(Telemetry.resource("audit"))
        .addScopeSpansBuilder()
        .addSpansBuilder()
        .setTraceId(Telemetry.traceId(1_000_000))
        .setSpanId(ByteString.copyFromUtf8("any span"))
        .setStartTimeUnixNano(FAULT_UNIX_NANOS)
        .setEndTimeUnixNano(FAULT_UNIX_NANOS + 1);
    single.send(0, Signal.TRACES, TENANT, data.build());
    RootCauses causes = new RootCauses(spans(single), logs(single), new Notes(documents));
    TenantScope scope = new TenantScope(TENANT, ServiceScope.of(List.of(), List.of("audit")));
    Function<Call, List<Warning>> warnings =
        call -> {
          Call scoped = new Call(scope, call.budget());
          var _ = causes.find(scoped, CauseStory.request().build());
          return List.copyOf(scoped.shards().warnings());
        };

    assertThat(read(single, 0.16, warnings)).isEmpty();
    assertThat(read(single, 0.32, warnings)).contains(Overload.REDUCED);
  }

  /** The slices take 2 s, which alone reduces nothing, but predicts over 4 s for the traces. */
  @Test
  @Tag("slow")
  void slowSlices_reduceTheTraces() {
    story.after(600, _ -> {});
    single.tick();
    AtomicLong reads = new AtomicLong();
    // The budget and the sampler each read the clock once before the first slice.
    LongSupplier clock = () -> reads.incrementAndGet() <= 2 ? 0 : Duration.ofSeconds(2).toNanos();
    SearchBudget.Limits limits = new SearchBudget.Limits(Duration.ofSeconds(30), 1L << 40, 1 << 26);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 26), clock)) {
      Call call = new Call(TenantScope.all(TENANT), budget);

      assertThat(spanCount(spans(single).sample(call, RANGE, Filter.ALL)))
          .isBetween(SAMPLE_SPANS / 4 - 20, SAMPLE_SPANS / 4);
      assertThat(call.shards().warnings()).containsExactly(Overload.REDUCED);
    }
  }

  @Test
  void slowAnalysisOfLittleData_isComplete() {
    story.before(20, _ -> {});
    story.after(20, in("ledger", ledger -> ledger.exception = "Deadlock"));
    RootCauses causes = new RootCauses(single.front().shards(), new Notes(documents));
    Function<Call, RootCause> analysis =
        call -> causes.find(call, CauseStory.request().build()).getRootCause();

    assertThat(read(single, 0.5, analysis)).isEqualTo(read(single, analysis));
  }

  /** The number of traces that fill the sample is far from its estimate, in either direction. */
  @Test
  void tracesOfVeryDifferentSizes_fillTheHalvedSample() {
    int largeSpans = SLICE_SPANS - 50;
    long stratumNanos = Duration.ofSeconds(20).toNanos();
    int trace = 0;
    for (int round = 0; round < 6; round++) {
      long start = FAULT_UNIX_NANOS + stratumNanos * 11 * round;
      TracesData.Builder data = TracesData.newBuilder();
      var scope = data.addResourceSpansBuilder().addScopeSpansBuilder();
      for (int stratum = 0; stratum < 11; stratum++) {
        for (int i = 0; i < SLICE_SPANS + 10; i++) {
          trace += i == 0 || i >= largeSpans ? 1 : 0;
          scope
              .addSpansBuilder()
              .setTraceId(Telemetry.traceId(trace))
              .setSpanId(ByteString.fromHex(Telemetry.spanIdText(trace, i)))
              .setStartTimeUnixNano(start + stratum * stratumNanos + i * 10_000_000L);
        }
      }
      single.send(0, Signal.TRACES, TENANT, data.build());
      TimeRange range = new TimeRange(start, start + 11 * stratumNanos);

      SpanSample sample = read(single, call -> spans(single).sample(call, range, Filter.ALL));

      assertThat(spanCount(sample)).isBetween(SAMPLE_SPANS / 2 - largeSpans, SAMPLE_SPANS / 2);
      assertThat(sample.share()).isLessThan(1);
    }
  }

  @Test
  @Tag("slow")
  void highTraffic_isSampledInThreeSlices_whichFindTheCause() {
    story.sendNanos = Duration.ofSeconds(2).toNanos();
    TimeRange range = new TimeRange(FAULT_UNIX_NANOS, FAULT_UNIX_NANOS + story.sendNanos);
    TimeRange baseline = new TimeRange(FAULT_UNIX_NANOS - story.sendNanos, FAULT_UNIX_NANOS);
    story.send(baseline.startUnixNanos(), 700, _ -> {});
    sharded.checkpoint();
    story.after(700, in("risk", risk -> risk.steps.remove("apply")));
    FindRootCauseRequest.Builder request =
        FindRootCauseRequest.newBuilder()
            .setRange(ComparedRanges.message(range))
            .setBaseline(ComparedRanges.message(baseline));

    SpanSample sample = read(single, call -> spans(single).sample(call, range, Filter.ALL));
    LogSample logs = read(single, call -> logs(single).sample(call, range, Filter.ALL));
    RootCause cause = analyse(single, request);

    assertThat(List.of(sample.slices(), logs.all().slices()))
        .allSatisfy(slices ->
            assertThat(slices.all())
                .filteredOn(slice -> slice.startUnixNanos() < slice.endUnixNanos())
                .hasSize(3));
    assertThat(sample.tracesPerSecond()).isBetween(300.0, 400.0);
    assertThat(logs.all().records()).hasSize(3 * (SLICE_RECORDS - 1));
    assertThat(cause.getSummary()).startsWith("The likely root cause is risk: ").contains("apply");
    assertThat(analyse(sharded, request)).isEqualTo(cause);
  }

  @Test
  @Tag("slow")
  void rareOperationThatChanged_getsASampleOfItsOwn() {
    story.before(1_500, _ -> {}).after(1_500, _ -> {});
    story.before(20, in("risk", risk -> risk.name = "recalculate"));
    story.after(
        20,
        in(
            "risk",
            risk -> {
              risk.name = "recalculate";
              risk.selfFactor = 100;
            }));

    assertThat(analyse(single).getSummary())
        .startsWith("The likely root cause is risk: self time of \"recalculate\"");
  }

  /**
   * Samples stay reserved. That of the log records or of the rare operation would add over 20 %.
   */
  @Test
  @Tag("slow")
  void emptyBaseline_costsOnlyTheMainSampleOfTraces() {
    story.after(600, _ -> {});
    story.after(
        60,
        in(
            "risk",
            risk -> {
              risk.name = "recalculate";
              risk.selfFactor = 10_000;
            }));
    single.checkpoint();
    RootCauses causes = new RootCauses(spans(single), logs(single), new Notes(documents));
    Function<Call, ?> analysis = call -> causes.find(call, CauseStory.request().build());
    Function<Call, ?> sample = call -> spans(single).sample(call, RANGE, Filter.ALL);

    assertThat(reservedBytes(analysis)).isLessThan(reservedBytes(sample) * 6 / 5);
  }

  private long reservedBytes(Function<Call, ?> reader) {
    return read(
        single,
        call -> {
          var _ = reader.apply(call);
          return call.budget().reservedBytes();
        });
  }

  @Test
  void missingShard_makesTheResultIncomplete() {
    story.before(30, _ -> {}).after(30, _ -> {});
    sharded.tick();
    sharded.stop(2);

    FindRootCauseResponse found =
        sharded
            .front()
            .stub(CorrelationServiceBlockingStub.class)
            .findRootCause(CauseStory.request().build());

    assertThat(found.getStatistics().getComplete()).isFalse();
    assertThat(found.getRootCause().getMissingData())
        .isEqualTo(RootCause.MissingData.MISSING_DATA_NOT_READ);
    assertThat(found.getRootCause().getSummary()).contains("partial data");
    assertThat(found.getStatistics().getWarningsList())
        .anyMatch(warning -> warning.contains("shard 2"));
  }

  @Test
  void unreadSpans_areNoSilence() {
    story.before(90, _ -> {}).after(90, in("gateway", gateway -> gateway.isDown = true));
    sharded.tick();
    assertThat(analyse(sharded).getSummary()).contains("stopped sending spans");

    sharded.stop(2);

    RootCause partial =
        sharded
            .front()
            .stub(CorrelationServiceBlockingStub.class)
            .findRootCause(CauseStory.request().build())
            .getRootCause();
    assertThat(partial.getSummary()).doesNotContain("stopped sending spans");
  }

  /** Spans with cycles, shared IDs, any kind and absurd durations. */
  @Test
  void malformedTraces_giveFiniteAndEqualResults() {
    for (int round = 0; round < Rounds.of(3, 50); round++) {
      for (int service = 0; service < 4; service++) {
        TracesData.Builder data = TracesData.newBuilder();
        var scope =
            data.addResourceSpansBuilder()
                .setResource(Telemetry.resource("s" + service))
                .addScopeSpansBuilder();
        for (int i = 0; i < 300; i++) {
          scope.addSpans(malformedSpan(100 * round + random.nextInt(100)));
        }
        single.send(0, Signal.TRACES, TENANT, data.build());
        sharded.send(random.nextInt(SHARDS), Signal.TRACES, TENANT, data.build());
      }

      RootCause cause = analyse(single);

      assertThat(cause.getTraceCount()).isPositive();
      assertThat(cause.toString()).doesNotContain("NaN", "Infinity");
      assertThat(analyse(sharded)).isEqualTo(cause);
    }
  }

  private Span.Builder malformedSpan(int trace) {
    long start = FAULT_UNIX_NANOS + random.nextLong(-LENGTH_NANOS, LENGTH_NANOS);
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(Telemetry.traceId(trace))
            .setSpanId(ByteString.fromHex(Telemetry.spanIdText(trace, random.nextInt(10))))
            .setParentSpanId(ByteString.fromHex(Telemetry.spanIdText(trace, random.nextInt(14))))
            .setName("n".repeat(random.nextInt(3)))
            .setKindValue(random.nextInt(7))
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(start + (random.nextLong() >> random.nextInt(64)));
    span.getStatusBuilder().setCodeValue(start < FAULT_UNIX_NANOS ? 0 : random.nextInt(3));
    return span;
  }
}
