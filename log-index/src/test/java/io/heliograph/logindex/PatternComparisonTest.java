package io.heliograph.logindex;

import static io.heliograph.logindex.Requests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatternComparisonTest {

  private static final int RECORDS = 110_000;

  @TempDir private Path directory;

  /**
   * With very many records, errors are counted exactly, the rest is estimated, and the response
   * reports this.
   */
  @Test
  @Tag("slow")
  void manyRecords_areEstimated_butEachErrorCounts() throws IOException {
    try (LogIndexFixture fixture =
        new LogIndexFixture(
            new LogIndexConfig(8_192, LogIndexConfig.DEFAULT.pages().sampling(4_096)), directory)) {
      long middle = LogIndexFixture.START_UNIX_NANOS + RECORDS / 2;
      for (int from = 0; from < RECORDS; from += 10_000) {
        List<LogRecord> records = new ArrayList<>();
        for (int i = from; i < from + 10_000; i++) {
          // Messages alternate, so a sample of every second record would miss one kind.
          records.add(at(i, i % 2 == 0 ? "begin" : "end"));
        }
        fixture.send(Requests.of("gateway", records));
      }
      LogRecord error = at(RECORDS - 1, "broken").toBuilder().setSeverityNumberValue(17).build();
      fixture.send(Requests.of("gateway", List.of(error)));
      fixture.pass(Duration.ofSeconds(11));
      fixture.index().rollups().updateAll(List.of());

      LogPatterns found =
          new IndexReads(fixture.index(), fixture.budget())
              .comparedPatterns(
                  new TimeRange(middle, middle + RECORDS),
                  new TimeRange(LogIndexFixture.START_UNIX_NANOS, middle),
                  Filter.ALL,
                  new Sampling(12_500));

      assertThat(found.patterns())
          .extracting(MessagePattern::template)
          .containsExactlyInAnyOrder("begin", "end", "broken");
      for (MessagePattern pattern : found.patterns()) {
        if (pattern.template().equals("broken")) {
          assertThat(pattern.count()).isOne();
          assertThat(pattern.compared().count()).isZero();
        } else {
          assertThat(pattern.count()).isCloseTo(RECORDS / 4, within(RECORDS / 100L));
          assertThat(pattern.compared().count()).isCloseTo(RECORDS / 4, within(RECORDS / 100L));
          assertThat(pattern.compared().lookedAt()).isLessThan(RECORDS / 3);
        }
      }
      assertThat(found.total()).isCloseTo(RECORDS / 2 + 1, within(RECORDS / 100L));
      assertThat(found.statistics().complete()).isTrue();
      assertThat(found.statistics().warnings())
          .singleElement()
          .asString()
          .contains("estimated from a sample");
    }
  }

  /** The errors of the sample have the weight 1, which says nothing about one that it lacks. */
  @Test
  @Tag("slow")
  void fewErrorsInManyPages_areSampled_andTheResultSaysSo() throws IOException {
    try (LogIndexFixture fixture =
        new LogIndexFixture(
            new LogIndexConfig(1_000, LogIndexConfig.DEFAULT.pages().sampling(4_096)), directory)) {
      for (int from = 0; from < 20_000; from += 1_000) {
        fixture.send(
            Requests.of(
                "gateway",
                IntStream.range(from, from + 1_000)
                    .mapToObj(i ->
                        at(i, "done").toBuilder()
                            .setSeverityNumberValue(i % 1_000 == 0 ? 17 : 9)
                            .build())
                    .toList()));
      }
      fixture.pass(Duration.ofSeconds(11));
      fixture.index().rollups().updateAll(List.of());
      long last = LogIndexFixture.START_UNIX_NANOS + 19_999;

      PartialPatterns found =
          new IndexReads(fixture.index(), fixture.budget())
              .comparedTemplates(
                  new TimeRange(last, last + 1),
                  new TimeRange(LogIndexFixture.START_UNIX_NANOS, last),
                  new Sampling(2_000));

      assertThat(found.errorInterval()).isGreaterThan(1);
    }
  }

  /** A caller must not take an error for new only because the sample of the baseline lacks it. */
  @Test
  @Tag("slow")
  void manyErrors_areEstimatedToo_andTheResultSaysSo() throws IOException {
    try (LogIndexFixture fixture =
        new LogIndexFixture(
            new LogIndexConfig(8_192, LogIndexConfig.DEFAULT.pages().sampling(4_096)), directory)) {
      for (int from = 0; from < RECORDS; from += 10_000) {
        fixture.send(
            Requests.of(
                "gateway",
                IntStream.range(from, from + 10_000)
                    .mapToObj(i -> at(i, "broken").toBuilder().setSeverityNumberValue(17).build())
                    .toList()));
      }
      fixture.pass(Duration.ofSeconds(11));
      fixture.index().rollups().updateAll(List.of());
      long last = LogIndexFixture.START_UNIX_NANOS + RECORDS - 1;

      PartialPatterns found =
          new IndexReads(fixture.index(), fixture.budget())
              .comparedTemplates(
                  new TimeRange(last, last + 1),
                  new TimeRange(LogIndexFixture.START_UNIX_NANOS, last),
                  new Sampling(12_500));

      assertThat(found.errorInterval()).isGreaterThan(1);
    }
  }
}
