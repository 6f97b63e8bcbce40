package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PatternRollup;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patterns from summaries equal those of a scan. */
@Tag("slow")
class PatternSummariesRandomizedTest {

  private static final long SLICE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int SLICES = 12;
  private static final Field ENVIRONMENT =
      Field.attribute(Level.RESOURCE, "deployment.environment");
  private static final Filter LEDGER = Filter.equal(LogFields.SERVICE, Value.of("ledger"));
  private static final List<Filter> FILTERS =
      List.of(
          Filter.ALL,
          LEDGER,
          Filter.not(LEDGER),
          Filter.compare(LogFields.SEVERITY, Filter.Comparison.LESS, Value.of(17)),
          Filter.or(
              Filter.equal(ENVIRONMENT, Value.of(1)), Filter.not(Filter.exists(ENVIRONMENT))));

  private final SplittableRandom random = Seeds.random("PatternSummariesRandomizedTest");

  @TempDir private Path directory;

  private int summarizedReads;

  @Test
  void summaries_equalAScan_withLateDataDeletionsAndRestarts() throws IOException {
    int rounds = Rounds.of(14, 60);
    try (LogIndexFixture fixture =
        new LogIndexFixture(
            SmallConfig.of(500, Duration.ofSeconds(40)), directory.resolve("logs"))) {
      for (int round = 0; round < rounds; round++) {
        fixture.send(request(1_500));
        fixture.pass(Duration.ofSeconds(random.nextInt(4) == 0 ? 41 : 11));
        update(fixture);
        switch (round % 7) {
          case 2 -> fixture.send(request(200));
          case 4 -> {
            var _ = fixture.delete(LEDGER, range());
            fixture.pass(Duration.ofSeconds(1));
          }
          case 6 -> fixture.restart();
          default -> {}
        }
        for (Filter filter : FILTERS) {
          TimeRange range = range();
          TimeRange baseline = range();
          int buckets = random.nextInt(1, 4);
          check(
              fixture,
              (reads, sampling) -> reads.patterns(range, filter, 1_000, buckets, sampling));
          check(
              fixture,
              (reads, sampling) -> reads.comparedPatterns(range, baseline, filter, sampling));
        }
      }
    }
    assertThat(summarizedReads).isGreaterThan(rounds * 3);
  }

  @Test
  void linesThatNeverRepeat_giveABoundedSummary_andDisplaceNoOtherPatterns() throws IOException {
    int records = 30_000;
    try (LogIndexFixture fixture =
        new LogIndexFixture(LogIndexConfig.DEFAULT, directory.resolve("logs"))) {
      List<LogRecord> noise = new ArrayList<>();
      for (int i = 0; i < records; i++) {
        noise.add(Requests.at(i, i % 10 == 0 ? "heartbeat " + i : noise()));
      }
      fixture.send(Requests.of("noisy", noise));
      fixture.send(Requests.of("ledger", List.of(Requests.at(0, "started"))));
      fixture.pass(Duration.ofSeconds(11));
      update(fixture);
      fixture.index().rollups().save();

      LogPatterns all = summarized(fixture, Filter.ALL);
      assertThat(all.total()).isEqualTo(records + 1);
      assertThat(all.patterns().getFirst().count()).isEqualTo(records / 10);
      assertThat(all.statistics().complete()).isFalse();
      LogPatterns ledger = summarized(fixture, LEDGER);
      assertThat(ledger.patterns()).extracting(MessagePattern::template).containsExactly("started");
      assertThat(ledger.statistics().warnings()).isEmpty();
      try (Stream<Path> files = Files.walk(directory.resolve("logs-summaries"))) {
        assertThat(
                files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum())
            .isBetween(1L, 4L * (128 << 10));
      }
    }
  }

  private String noise() {
    StringBuilder line = new StringBuilder();
    random.ints(20, 0, 6).forEach(i -> line.append("word").append(".!?;#%".charAt(i)));
    return line.toString();
  }

  private static LogPatterns summarized(LogIndexFixture fixture, Filter filter) {
    TimeRange range = new TimeRange(START_UNIX_NANOS, START_UNIX_NANOS + SLICE_NANOS);
    return new IndexReads(fixture.index(), fixture.budget())
        .patterns(range, filter, 10, 1, new Sampling(1));
  }

  private static void update(LogIndexFixture fixture) throws IOException {
    fixture.index().rollups().updateAll(List.of(PatternRollup.INSTANCE));
  }

  /** The sampling is so low that a scan of all records would be sampled, but no rest of them. */
  private void check(LogIndexFixture fixture, BiFunction<IndexReads, Sampling, LogPatterns> read) {
    Sampling sampling = new Sampling(fixture.records.size() / 16 + 1);
    LogPatterns scanned =
        read.apply(new IndexReads(fixture.index(), fixture.budget()), Sampling.NONE);
    LogPatterns found = read.apply(new IndexReads(fixture.index(), fixture.budget()), sampling);
    if (!found.statistics().warnings().isEmpty()) {
      assertThat(found.statistics().warnings()).singleElement().asString().contains("estimated");
      return;
    }
    assertThat(found.patterns()).isEqualTo(scanned.patterns());
    assertThat(found.total()).isEqualTo(scanned.total());
    if (found.statistics().cost().rowsMatched() < scanned.statistics().cost().rowsMatched()) {
      summarizedReads++;
    }
  }

  /** Each bound cuts a slice or does not. */
  private TimeRange range() {
    return new TimeRange(bound(random.nextInt(-1, 4)), bound(random.nextInt(8, SLICES + 2)));
  }

  private long bound(int slice) {
    return START_UNIX_NANOS
        + slice * SLICE_NANOS
        + (random.nextBoolean() ? 0 : random.nextLong(SLICE_NANOS));
  }

  /** Records of one resource in any two slices, so most are late. */
  private LogsData request(int records) {
    long start = random.nextInt(SLICES - 1) * SLICE_NANOS;
    List<LogRecord> list = new ArrayList<>();
    while (list.size() < records) {
      // Few distinct times, so that arrival decides which record is the latest.
      list.add(record(start + random.nextInt(50) * (2 * SLICE_NANOS / 50)));
    }
    LogsData.Builder request =
        Requests.of(random.nextBoolean() ? "ledger" : "gateway", list).toBuilder();
    if (random.nextBoolean()) {
      request
          .getResourceLogsBuilder(0)
          .getResourceBuilder()
          .addAttributesBuilder()
          .setKey(ENVIRONMENT.name())
          .getValueBuilder()
          .setIntValue(random.nextInt(2));
    }
    return request.build();
  }

  private LogRecord record(long nanos) {
    String name = Character.toString('a' + random.nextInt(26)) + "lex";
    String venue = List.of("XNAS", "XPAR", "XLON").get(random.nextInt(3));
    String message =
        switch (random.nextInt(5)) {
          case 0 -> "user " + name + " logged in after " + nanos + " ms";
          case 1 -> "order of " + name + " sent to " + venue;
          case 2 -> "position 7/" + name + " was updated";
          case 3 -> "request failed\nvenue " + venue;
          default -> "";
        };
    LogRecord.Builder record =
        Requests.at(nanos, message).toBuilder()
            .setSeverityNumberValue(random.nextInt(9) == 0 ? 17 : 9);
    if (message.isEmpty()) {
      KeyValueList.Builder map = record.getBodyBuilder().getKvlistValueBuilder();
      map.addValuesBuilder().setKey("user").getValueBuilder().setStringValue(name);
    }
    return record.build();
  }
}
