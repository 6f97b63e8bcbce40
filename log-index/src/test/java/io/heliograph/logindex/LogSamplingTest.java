package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.logindex.facet.FieldFacet;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.TenantScope;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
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

  private LogIndexFixture fixture;

  @BeforeAll
  void send(@TempDir Path directory) {
    fixture =
        new LogIndexFixture(
            new LogIndexConfig(PAGE_ROWS, LogIndexConfig.DEFAULT.pages()), directory);
    SplittableRandom random = Seeds.random("LogSamplingTest");
    for (int page = 0; page < PAGES; page++) {
      List<LogRecord> records = new ArrayList<>();
      for (int row = 0; row < PAGE_ROWS; row++) {
        records.add(record(page * PAGE_ROWS + row, random));
      }
      fixture.send(LogIndexFixture.TENANT, Requests.of(page == 77 ? "batch" : "gateway", records));
    }
    fixture.pass(Duration.ofSeconds(11));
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
        .build();
  }

  @AfterAll
  void close() {
    fixture.close();
  }

  private LogFacets facets(Filter filter, Sampling sampling) {
    return fixture
        .index()
        .facets(
            TenantScope.all(LogIndexFixture.TENANT),
            TimeRange.ALL,
            filter,
            List.of(),
            sampling,
            fixture.budget())
        .top(5);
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
    assertThat(facets(Filter.ALL, SAMPLING).facets()).isEqualTo(sampled.facets());
  }

  @Test
  void sampledFacets_countServicesAndRareSeveritiesExactly() {
    LogFacets sampled = facets(Filter.ALL, SAMPLING);

    assertThat(count(sampled, Value.of("batch"))).isEqualTo(PAGE_ROWS);
    assertThat(count(sampled, Value.of(SeverityNumber.SEVERITY_NUMBER_FATAL_VALUE))).isEqualTo(3);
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
