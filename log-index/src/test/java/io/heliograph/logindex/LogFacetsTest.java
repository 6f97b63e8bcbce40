package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.facet.FieldFacet;
import io.heliograph.logindex.facet.FieldFacet.ValueCount;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFacetsTest {

  private static final int RECORDS = 20_000;
  private static final Field USER = Field.anyAttribute("user");

  @TempDir private Path directory;

  private static LogFacets facets(LogIndexFixture fixture, SearchBudget budget) {
    return fixture
        .index()
        .facets(
            TenantScope.all(LogIndexFixture.TENANT),
            TimeRange.ALL,
            Filter.ALL,
            List.of(USER),
            Sampling.NONE,
            budget)
        .top(3);
  }

  private static void send(LogIndexFixture fixture) {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      String user = i % 10 == 0 ? "robot" : "user-" + i;
      records.add(
          Requests.at(i, "hello").toBuilder()
              .addAttributes(Requests.attribute("user", user))
              .build());
    }
    fixture.send(Requests.of("gateway", records));
  }

  /**
   * With more values than are kept, the frequent one is listed and the facet reports its error
   * bound.
   */
  @Test
  void facetOfTooManyValues_keepsTheFrequentAndBoundsTheError() {
    try (LogIndexFixture fixture = new LogIndexFixture(LogIndexConfig.DEFAULT, directory)) {
      send(fixture);

      FieldFacet facet = facets(fixture, fixture.budget()).facets().getFirst();

      assertThat(facet.records()).isEqualTo(RECORDS);
      assertThat(facet.distinct()).isBetween(1_000L, RECORDS * 9L / 10 + 1);
      assertThat(facet.undercount()).isBetween(1L, RECORDS / 100L);
      assertThat(facet.values()).hasSize(3);
      assertThat(facet.values().getFirst())
          .isEqualTo(new ValueCount(Value.of("robot"), RECORDS / 10));
    }
  }

  @Test
  void facetsWithoutTheBytesForAllPages_areMarkedIncomplete() {
    try (LogIndexFixture fixture = new LogIndexFixture(LogIndexConfig.DEFAULT, directory)) {
      send(fixture);
      fixture.pass(Duration.ofSeconds(11));

      SearchBudget.Limits limits =
          new SearchBudget.Limits(Duration.ofSeconds(10), 300_000, Long.MAX_VALUE);
      // One worker: two could each use half of the bytes and finish no page.
      SearchBudget budget =
          new SearchBudget(
              limits, fixture.memory, fixture.clock::nanoTime, () -> false, Runnable::run);
      LogFacets facets = facets(fixture, budget);

      assertThat(facets.statistics().complete()).isFalse();
      assertThat(facets.total()).isBetween(1L, RECORDS - 1L);
    }
  }

  @Test
  void twoThousandAttributeNames_areAllCounted() {
    try (LogIndexFixture fixture = new LogIndexFixture(LogIndexConfig.DEFAULT, directory)) {
      LogRecord.Builder record = Requests.at(0);
      for (int i = 0; i < 2_000; i++) {
        record.addAttributes(Requests.attribute("key" + i, "v"));
      }
      fixture.send(Requests.of("gateway", record.build()));

      LogFacets facets =
          fixture
              .index()
              .facets(
                  TenantScope.all(LogIndexFixture.TENANT),
                  TimeRange.ALL,
                  Filter.ALL,
                  List.of(),
                  Sampling.NONE,
                  fixture.budget())
              .top(1);

      assertThat(facets.statistics().complete()).isTrue();
      assertThat(facets.facets().size()).isGreaterThan(2_000);
    }
  }
}
