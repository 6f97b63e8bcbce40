package io.heliograph.logindex;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.facet.FieldFacet;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Sampled facets and patterns, compared with exact ones. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LogSamplingTest {

  private static final int PAGES = 200;
  private static final int PAGE_ROWS = 100;
  private static final int BUCKETS = 10;
  private static final Sampling SAMPLING = new Sampling(3_000);
  private static final Field VENUE = Field.anyAttribute("venue");

  private static final TenantScope SCOPE = TenantScope.all(LogIndexFixture.TENANT);

  private LogIndexFixture fixture;

  @BeforeAll
  void send(@TempDir Path directory) throws IOException {
    fixture = filled(directory);
  }

  private static LogIndexFixture filled(Path directory) throws IOException {
    LogIndexFixture fixture =
        new LogIndexFixture(
            new LogIndexConfig(PAGE_ROWS, LogIndexConfig.DEFAULT.pages().sampling(1_000)),
            directory);
    SplittableRandom random = Seeds.random("LogSamplingTest");
    for (int page = 0; page < PAGES; page++) {
      List<LogRecord> records = new ArrayList<>();
      for (int row = 0; row < PAGE_ROWS; row++) {
        records.add(record(page * PAGE_ROWS + row, random));
      }
      fixture.send(LogIndexFixture.TENANT, Requests.of(page == 77 ? "batch" : "gateway", records));
    }
    fixture.pass(Duration.ofSeconds(11));
    fixture.index().rollups().updateAll(List.of());
    return fixture;
  }

  /** Three records are fatal, and one kind of message begins in the second half. */
  private static LogRecord record(int number, SplittableRandom random) {
    boolean isFatal = number % 7_000 == 4_321;
    boolean isRetry = number >= PAGES * PAGE_ROWS / 2 && random.nextBoolean();
    String body = isFatal ? "disk is full" : isRetry ? "retry in 5 s" : "order " + number + " done";
    return Requests.at(number, body).toBuilder()
        .setSeverityNumber(
            isFatal ? SeverityNumber.SEVERITY_NUMBER_FATAL : SeverityNumber.SEVERITY_NUMBER_INFO)
        .addAttributes(Requests.attribute("venue", random.nextInt(3) == 0 ? "XETR" : "XNAS"))
        .addAttributes(Requests.attribute("order", "order-" + number))
        .build();
  }

  @AfterAll
  void close() {
    fixture.close();
  }

  private LogFacets facets(Filter filter, Sampling sampling) {
    return facets(fixture, filter, sampling, fixture.budget());
  }

  private static LogFacets facets(
      LogIndexFixture logs, Filter filter, Sampling sampling, SearchBudget budget) {
    return logs.index().facets(SCOPE, TimeRange.ALL, filter, List.of(), sampling, budget).top(5);
  }

  private LogPatterns patterns(Sampling sampling) {
    return new IndexReads(fixture.index(), fixture.budget())
        .patterns(TimeRange.ALL, Filter.ALL, 10, BUCKETS, sampling);
  }

  private static long count(LogFacets facets, Value value) {
    return facets.facets().stream()
        .flatMap(facet -> facet.values().stream())
        .filter(found -> found.value().equals(value))
        .mapToLong(FieldFacet.ValueCount::count)
        .sum();
  }

  @Test
  void sampledFacets_estimateFrequentValuesAndAreMarkedAsEstimates() {
    LogFacets exact = facets(Filter.ALL, Sampling.NONE);
    LogFacets sampled = facets(Filter.ALL, SAMPLING);

    assertThat(exact.sampledRecords()).isZero();
    assertThat(exact.statistics().warnings()).isEmpty();
    assertThat(sampled.sampledRecords()).isBetween(2_000L, 5_000L);
    assertThat(sampled.statistics().complete()).isTrue();
    assertThat(sampled.statistics().warnings()).singleElement().asString().contains("estimated");
    assertThat(sampled.total()).isEqualTo(exact.total());
    assertThat(count(sampled, Value.of("XETR")))
        .isCloseTo(count(exact, Value.of("XETR")), withinPercentage(15));
    // The values that a field with too many keeps depend on the order of pages.
    assertThat(facets(Filter.ALL, SAMPLING).facets())
        .filteredOn(facet -> facet.undercount() == 0)
        .hasSize(3)
        .isSubsetOf(sampled.facets());
  }

  @Test
  void sampledFacets_countServicesAndRareSeveritiesExactly() {
    LogFacets sampled = facets(Filter.ALL, SAMPLING);

    assertThat(count(sampled, Value.of("batch"))).isEqualTo(PAGE_ROWS);
    assertThat(count(sampled, Value.of(SeverityNumber.SEVERITY_NUMBER_FATAL_VALUE))).isEqualTo(3);
  }

  @Test
  void valueSampledOnce_hasTheCountOne() {
    assertThat(facets(Filter.ALL, SAMPLING).facets())
        .filteredOn(facet -> facet.field().name().equals("order"))
        .singleElement()
        .satisfies(
            facet -> assertThat(facet.records()).isCloseTo(PAGES * PAGE_ROWS, withinPercentage(5)),
            facet -> assertThat(facet.values()).hasSize(5).allMatch(value -> value.count() == 1));
  }

  @Test
  void selectiveFilter_readsALargerSample() {
    Filter onePercent = new Filter.Regex(Field.anyAttribute("order"), ".*77");
    // An exact scan of the 200 pages would take a second.
    SearchBudget budget = timedBy(work -> work.pagesDecoded() * 5_000_000L);

    LogFacets sampled = facets(fixture, onePercent, new Sampling(1_000), budget);

    // The first sample has 2,000 records at most, so about 20 matches.
    assertThat(sampled.sampledRecords()).isGreaterThan(60);
    assertThat(sampled.total()).isCloseTo(200, withinPercentage(20));
  }

  @Test
  void streamsAndKeys_areEstimated() {
    LogStreams streams =
        fixture
            .index()
            .streams(SCOPE, TimeRange.ALL, Filter.ALL, Filter.ALL, SAMPLING, fixture.budget());
    LogStreams exact =
        fixture
            .index()
            .streams(SCOPE, TimeRange.ALL, Filter.ALL, Filter.ALL, Sampling.NONE, fixture.budget());
    LogKeys keys = fixture.index().keys(SCOPE, TimeRange.ALL, SAMPLING, fixture.budget());

    assertThat(List.of(streams.statistics(), keys.statistics()))
        .allMatch(read -> read.sample().isPresent());
    assertThat(streams.streams()).hasSize(2);
    assertThat(streams.streams().getFirst().records())
        .isCloseTo(exact.streams().getFirst().records(), withinPercentage(5));
    assertThat(streams.streams().getFirst().bodyBytes())
        .isCloseTo(exact.streams().getFirst().bodyBytes(), withinPercentage(5));
    assertThat(keys.keys())
        .isEqualTo(
            fixture.index().keys(SCOPE, TimeRange.ALL, Sampling.NONE, fixture.budget()).keys());
  }

  /** A budget whose time passes only with its work. */
  private SearchBudget timedBy(ToLongFunction<SearchStatistics> nanos) {
    AtomicReference<SearchBudget> budget = new AtomicReference<>();
    ThreadLocal<Boolean> isReading = ThreadLocal.withInitial(() -> false);
    budget.set(
        SearchBudget.unlimited(
            fixture.memory,
            () -> {
              if (budget.get() == null || isReading.get()) {
                return 0;
              }
              isReading.set(true);
              SearchStatistics work = budget.get().statistics();
              isReading.set(false);
              return nanos.applyAsLong(work);
            }));
    return requireNonNull(budget.get());
  }

  @Test
  void overloadedServer_readsASmallerSample_andSaysSo() {
    // A second suffices for 2,000 records.
    SearchBudget budget = timedBy(work -> work.rowsMatched() * 500_000);

    LogFacets reduced = facets(fixture, Filter.ALL, SAMPLING, budget);

    assertThat(reduced.statistics().complete()).isTrue();
    assertThat(Warning.texts(reduced.statistics().warnings()))
        .anyMatch(warning -> warning.contains("reduced"));
    assertThat(reduced.sampledRecords())
        .isBetween(1L, facets(Filter.ALL, SAMPLING).sampledRecords() / 2);
    assertThat(reduced.total()).isCloseTo(PAGES * PAGE_ROWS, withinPercentage(15));
  }

  @Test
  @Tag("slow")
  void evictedRecords_areEstimatedWithoutTheObjectStore_butARareFilterIsExact(
      @TempDir Path directory) throws IOException {
    try (LogIndexFixture logs = filled(directory.resolve("logs"))) {
      MemoryObjects objects = new MemoryObjects(directory.resolve("scratch"));
      logs.pass(Duration.ofHours(7));
      logs.index().rollups().updateAll(List.of());
      objects.evictAll(logs.sealedStore(objects), logs::tick);
      int reads = objects.reads();

      LogFacets facets = facets(logs, Filter.ALL, SAMPLING, logs.budget());
      LogPatterns patterns =
          new IndexReads(logs.index(), logs.budget())
              .patterns(
                  new TimeRange(Requests.START, Requests.START + PAGES * PAGE_ROWS),
                  Filter.ALL,
                  10,
                  BUCKETS,
                  SAMPLING);

      assertThat(objects.reads()).isEqualTo(reads);
      assertThat(patterns.examples().entries()).hasSameSizeAs(patterns.patterns());
      assertThat(List.of(facets.total(), patterns.total()))
          .allSatisfy(total -> assertThat(total).isCloseTo(PAGES * PAGE_ROWS, withinPercentage(5)));

      LogFacets one =
          facets(
              logs,
              Filter.equal(Field.anyAttribute("order"), Value.of("order-77")),
              SAMPLING,
              logs.budget());
      assertThat(one.total()).isOne();
      assertThat(one.statistics().warnings()).isEmpty();
      assertThat(objects.reads()).isGreaterThan(reads);
    }
  }

  @Test
  void filterWithFewMatchingPages_isExactAlthoughTheIndexExcludesNone() {
    Filter filter = new Filter.Regex(Field.intrinsic(RecordFields.BODY), "\\D*[7][5-7]\\d\\d\\D*");
    LogFacets sampled = facets(filter, SAMPLING);

    assertThat(sampled.total()).isEqualTo(300);
    assertThat(sampled.sampledRecords()).isZero();
    assertThat(sampled.facets()).isEqualTo(facets(filter, Sampling.NONE).facets());
  }

  @Test
  void filterWithManyMatches_isEstimated() {
    Filter filter = Filter.equal(VENUE, Value.of("XETR"));
    LogFacets sampled = facets(filter, SAMPLING);

    assertThat(sampled.sampledRecords()).isPositive();
    assertThat(sampled.total())
        .isCloseTo(facets(filter, Sampling.NONE).total(), withinPercentage(15));
  }

  @Test
  void sampledPatterns_keepRareSevereOnesAndTheShapeOverTime() {
    LogPatterns sampled = patterns(SAMPLING);

    assertThat(sampled.sampledRecords()).isPositive();
    assertThat(sampled.statistics().warnings()).singleElement().asString().contains("estimated");
    assertThat(sampled.patterns())
        .extracting(MessagePattern::template)
        .containsExactly("order <*> done", "retry in <*> s", "disk is full");
    assertThat(sampled.patterns().getLast())
        .isEqualTo(patterns(Sampling.NONE).patterns().getLast());
    MessagePattern retries = sampled.patterns().get(1);
    assertThat(retries.byTime().subList(0, BUCKETS / 2)).containsOnly(0L);
    assertThat(retries.byTime().subList(BUCKETS / 2, BUCKETS))
        .allSatisfy(count -> assertThat(count).isCloseTo(1_000L, withinPercentage(30)));
    assertThat(retries.byTime().stream().mapToLong(Long::longValue).sum())
        .isEqualTo(retries.count());
  }
}
