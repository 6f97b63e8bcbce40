package io.heliograph.analysis.explain;

import static io.heliograph.analysis.explain.compare.PackedCounts.baseline;
import static io.heliograph.analysis.explain.compare.PackedCounts.selection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.explain.RequestedSets.Definition;
import io.heliograph.analysis.explain.ShardSample.Count;
import io.heliograph.analysis.explain.compare.ComparedField;
import io.heliograph.analysis.explain.compare.ComparedValue;
import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.ValueGroup;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Half of 10,000 items have the name "cart", and such spans take 2 s. The user "small" has 400
 * spans, and "rare" 40. A tenth of the items have failed, and are twice as likely to be in the
 * stored sample.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class StoredSetsTest {

  private static final int ITEMS = 10_000;
  private static final long ITEMS_MAX = 500;
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final TimeRange RANGE = new TimeRange(START, START + ITEMS);
  private static final TenantScope ALL = TenantScope.all(QueryFixture.TENANT);

  private final AtomicLong nanos = new AtomicLong();
  private QueryFixture server;

  @BeforeAll
  void send(@TempDir Path directory) {
    server = new QueryFixture(directory, AnalysisFixture.SAMPLING);
    ScopeSpans.Builder spans = ScopeSpans.newBuilder();
    List<LogRecord> records = new ArrayList<>();
    for (int item = 0; item < ITEMS; item++) {
      String name = item / 10 % 2 == 0 ? "cart" : "home";
      String user = item % 250 == 7 ? "rare" : item % 25 == 3 ? "small" : "other";
      boolean hasFailed = item % 10 == 0;
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(item))
          .setSpanId(ByteString.fromHex(Telemetry.spanIdText(item, 1)))
          .setName(name)
          .addAttributes(
              KeyValue.newBuilder()
                  .setKey("user")
                  .setValue(AnyValue.newBuilder().setStringValue(user)))
          .setStartTimeUnixNano(START + item)
          .setEndTimeUnixNano(START + item + (name.equals("cart") ? 2_000_000_000 : 900_000_000))
          .getStatusBuilder()
          .setCodeValue(hasFailed ? 2 : 0);
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(START + item)
              .setEventName(name)
              .setSeverityNumberValue(hasFailed ? 17 : 9)
              .build());
    }
    TracesData.Builder traces = TracesData.newBuilder();
    traces.addResourceSpansBuilder().setResource(Telemetry.resource("shop")).addScopeSpans(spans);
    server.send(Signal.TRACES, QueryFixture.TENANT, traces.build());
    Lists.partition(records, 200)
        .forEach(
            part -> server.send(Signal.LOGS, QueryFixture.TENANT, Telemetry.logs("shop", part)));
    server.tick();
    server.clock.advance(Duration.ofMinutes(1));
    server.tick();
    server.checkpoint();
    server.tick();
    AnalysisFixture.rollUp(server);
  }

  @AfterAll
  void close() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ name = \"cart\" }", "{ traceDuration > 1s }"})
  void commonSets_areEvenSamples(String query) {
    Count count = count(this::spans, ofSpans(query), ALL, ITEMS_MAX);

    assertEven(count, "status");
  }

  @Test
  void commonSetsOfRecords_areEvenSamples() {
    Filter isCart = Filter.equal(Field.intrinsic("event_name"), Value.of("cart"));
    RequestedSets sets = new RequestedSets(new Definition(RANGE, isCart, ""), Optional.empty());

    Count count =
        count(
            (call, some, rows) ->
                RecordItems.Source.open(server.shards().local(), call, some, rows),
            sets,
            ALL,
            ITEMS_MAX);

    assertEven(count, "severity");
  }

  @Test
  void setsInSeparateRanges_areEvenSamples() {
    RequestedSets halves = SelectionProfile.halves(new Definition(RANGE, Filter.ALL, ""));

    assertEven(count(this::spans, halves, ALL, ITEMS_MAX), "status");
  }

  /** Each set has 5,000 items. Ignoring the weights would give 500 failed ones of 2,750. */
  private static void assertEven(Count count, String failure) {
    long items = count.size().items();
    long failed = rarestValue(count, failure);
    assertThat(count.warnings()).isEmpty();
    assertThat(count.size().share()).isEqualTo(0.5);
    assertThat(List.of(selection(items), baseline(items)))
        .allSatisfy(number -> assertThat(number).isBetween(2_380L, 2_620L));
    assertThat(List.of(selection(failed), baseline(failed)))
        .allSatisfy(number -> assertThat(number).isBetween(210L, 290L));
  }

  private static long rarestValue(Count count, String intrinsic) {
    return count.fields().compare(count.size().items(), false).stream()
        .filter(field -> field.field().equals(Field.intrinsic(intrinsic)))
        .flatMap(field -> field.values().stream())
        .mapToLong(ValueGroup::counts)
        .min()
        .orElseThrow();
  }

  @Test
  void rareSet_isReadInFull_evenIfThatIsSlow() {
    Count mixed = count(slow(0), ofSpans("{ span.user = \"rare\" }"), ALL, ITEMS_MAX);

    assertThat(selection(mixed.size().items())).isEqualTo(40);
    assertThat(mixed.size())
        .returns(1.0, SampleSize::selectionShare)
        .returns(0.5, SampleSize::baselineShare);
  }

  @Test
  void smallSet_comesFromTheSample_onlyIfItsPagesAreSlow() {
    RequestedSets sets = ofSpans("{ span.user = \"small\" }");

    Count quick = count(this::spans, sets, ALL, ITEMS_MAX);
    Count slow = count(slow(0), sets, ALL, ITEMS_MAX);

    assertThat(quick.size().selectionShare()).isOne();
    assertThat(slow.size().selectionShare()).isEqualTo(0.5);
    assertThat((double) selection(slow.size().items()))
        .isCloseTo(selection(quick.size().items()) / 2.0, within(35.0));
    assertThat(slow.warnings()).isEmpty();
  }

  @Test
  void slowSample_isReadAgain_withoutAWarningIfItIsTheSame() {
    Count count = count(slow(1_000_000), ofSpans("{ name = \"cart\" }"), ALL, ITEMS_MAX);

    assertThat(count.isWhole()).isTrue();
    assertThat(count.size().share()).isEqualTo(0.5);
    assertThat(count.warnings()).isEmpty();
  }

  @Test
  void selectionThatExceedsTheRowLimit_leavesRowsForTheBaseline() {
    RequestedSets halves = SelectionProfile.halves(ofSpans("{ name = \"cart\" }").selection());
    RequestedSets rare = ofSpans("{ span.user = \"rare\" }");

    assertThat(baselineAfterRowLimit(halves, 1_000_000)).isEqualTo(ITEMS / 4);
    assertThat(baselineAfterRowLimit(rare, ITEMS_MAX)).isBetween(4_800L, 5_200L);
  }

  /** Opening the pages of the selection uses all rows that are allowed. */
  private long baselineAfterRowLimit(RequestedSets sets, long itemsMax) {
    ItemSource.Opener<SpanItems> opener =
        (call, some, rows) -> {
          if (rows == 0 && some.selection().equals(sets.selection())) {
            assertThatThrownBy(
                    () -> {
                      while (true) {
                        call.budget().reading(1);
                      }
                    })
                .hasMessageContaining("row limit");
          }
          return spans(call, some, rows);
        };
    var limits = new SearchBudget.Limits(Duration.ofSeconds(30), 1L << 40, 1_000_000, 1 << 28);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 28), nanos::get);
        ShardSample<SpanItems> sample = new ShardSample<>(opener, new Call(ALL, budget))) {
      Count count = sample.count(sets, itemsMax, budget);
      assertThat(Warning.texts(count.warnings()))
          .anyMatch(warning -> warning.contains("row limit"));
      return baseline(count.size().items());
    }
  }

  @Test
  void hiddenSpans_areNotCounted() {
    TenantScope other =
        new TenantScope(QueryFixture.TENANT, ServiceScope.of(List.of("team"), List.of("other")));

    assertThat(count(this::spans, ofSpans("{}"), other, ITEMS_MAX).size().items()).isZero();
  }

  private static RequestedSets ofSpans(String query) {
    return new RequestedSets(new Definition(RANGE, Filter.ALL, query), Optional.empty());
  }

  private ItemSource<SpanItems> spans(Call call, RequestedSets sets, long sampleRows) {
    return SpanItems.Source.open(server.shards().local(), call, sets, sampleRows);
  }

  /** Opening the spans with a size of sample takes 5 s. */
  private ItemSource.Opener<SpanItems> slow(long slowRows) {
    return (call, sets, rows) -> {
      nanos.addAndGet(rows == slowRows ? 5_000_000_000L : 0);
      return spans(call, sets, rows);
    };
  }

  /** Also checks that a second pass counts the same items. */
  private <P extends ItemPage> Count count(
      ItemSource.Opener<P> opener, RequestedSets sets, TenantScope scope, long itemsMax) {
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 28), nanos::get);
        ShardSample<P> sample = new ShardSample<>(opener, new Call(scope, budget))) {
      Count count = sample.count(sets, itemsMax, budget);
      for (ComparedField field : count.fields().compare(count.size().items(), false)) {
        if (field.field().equals(Field.intrinsic("name"))
            && field.values().getFirst() instanceof ValueGroup.Single name) {
          var wanted =
              new ShardSample.Wanted(List.of(new ComparedValue(field.field(), name.value())));
          assertThat(sample.recount(wanted).counts()).containsExactly(name.counts());
        }
      }
      return count;
    }
  }
}
