package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogPatternsRandomizedTest {

  private static final int ROUNDS = 40;
  private static final int SPREAD = 1_000;
  private static final int BUCKETS = 7;
  private static final List<String> FORMS =
      List.of(
          "user %s logged in from %s",
          "order %s accepted by %s",
          "order %s rejected by %s",
          "%s %s",
          "took %s ms, retry in %s",
          "{\"user\":\"%s\",\"status\":%s}",
          "注文%sを%sへ",
          "cannot open file /var/%s%s.log now",
          "copied %s %s to disk");

  private static final List<String> PARTS =
      List.of(
          "Sun", "Dec", "may", "PM", "KB", "MB", "7", "12", "fe", "job_", "x", " ", " ", "-", "$",
          ":", "::", "ab:cd:", "/", ",", ".", "?", "=");

  private final SplittableRandom random = Seeds.random("LogPatternsRandomizedTest");
  private final RandomLogs logs = new RandomLogs(random, LogIndexFixture.START_UNIX_NANOS, SPREAD);

  @TempDir private Path directory;

  /** A pattern's properties, in comparable form. */
  private record Known(
      long count, List<Long> bySeverity, List<Long> byTime, long first, LogRecordId last) {}

  /** Patterns match the reference model, for pages in every state. */
  @Test
  @Tag("slow")
  void anyPatterns_equalTheModel() {
    LogIndexConfig config = SmallConfig.of(50, Duration.ofSeconds(40));
    try (LogIndexFixture fixture = new LogIndexFixture(config, directory)) {
      for (int round = 0; round < ROUNDS; round++) {
        fixture.send(random.nextInt(4) == 0 ? logs.request(60) : messages());
        if (random.nextInt(4) == 0) {
          fixture.pass(Duration.ofSeconds(random.nextBoolean() ? 11 : 41));
        }
        check(fixture, Filter.ALL);
        compare(fixture);
        check(fixture, new Filter.WordPrefix(LogFields.BODY, "o"));
      }
    }
  }

  private io.opentelemetry.proto.logs.v1.LogsData messages() {
    List<LogRecord> records = new ArrayList<>();
    for (int count = random.nextInt(80); count > 0; count--) {
      String form = FORMS.get(random.nextInt(FORMS.size()));
      records.add(
          Requests.at(random.nextInt(SPREAD), String.format(form, value(), value())).toBuilder()
              .setSeverityNumberValue(random.nextInt(25))
              .build());
    }
    return Requests.of("gateway", records);
  }

  private String value() {
    return switch (random.nextInt(8)) {
      case 0 -> Integer.toString(random.nextInt(-5, 1_000));
      case 1 -> Long.toHexString(random.nextLong());
      case 2 -> random.nextInt(24) + ":" + random.nextInt(60) + ":" + random.nextInt(60) + ".5";
      case 3 -> new java.util.UUID(random.nextLong(), random.nextLong()).toString();
      case 4, 5 ->
          random
              .ints(random.nextInt(1, 6), 0, PARTS.size())
              .mapToObj(PARTS::get)
              .collect(Collectors.joining());
      default -> Character.toString('a' + random.nextInt(20)) + "lex";
    };
  }

  private static void check(LogIndexFixture fixture, Filter filter) {
    TimeRange range =
        new TimeRange(LogIndexFixture.START_UNIX_NANOS, LogIndexFixture.START_UNIX_NANOS + SPREAD);
    List<ModelRecord> matching =
        fixture.records.stream()
            .filter(record -> range.contains(record.orderUnixNanos()))
            .filter(record -> ReferenceFilter.matches(filter, record))
            .toList();

    LogPatterns patterns =
        new IndexReads(fixture.index(), fixture.budget())
            .patterns(range, filter, 1_000, BUCKETS, Sampling.NONE);

    assertThat(patterns.statistics().warnings()).isEmpty();
    assertThat(patterns.total()).isEqualTo(matching.size());
    assertThat(patterns.kinds()).isEqualTo(patterns.patterns().size());
    MapDifference<String, Known> difference = Maps.difference(known(patterns), known(matching));
    assertThat(difference.areEqual()).as("found (left), model (right): %s", difference).isTrue();
    assertThat(patterns.patterns())
        .isSortedAccordingTo(Comparator.comparingLong(MessagePattern::count).reversed());
    assertThat(Answers.ids(patterns.examples()))
        .isEqualTo(patterns.patterns().stream().map(LogPatternsRandomizedTest::lastId).toList());
  }

  /** Both ranges have their own counts; patterns are those of all records of both together. */
  private void compare(LogIndexFixture fixture) {
    long middle = LogIndexFixture.START_UNIX_NANOS + random.nextLong(SPREAD);
    TimeRange before = new TimeRange(LogIndexFixture.START_UNIX_NANOS, middle);
    TimeRange after = new TimeRange(middle, LogIndexFixture.START_UNIX_NANOS + SPREAD);
    List<ModelRecord> texts =
        fixture.records.stream()
            .filter(record ->
                before.contains(record.orderUnixNanos()) || after.contains(record.orderUnixNanos()))
            .toList();
    Map<String, String> patterns =
        ReferencePatterns.patterns(texts.stream().map(LogPatternsRandomizedTest::body).toList());
    Map<String, List<Long>> expected = new TreeMap<>();
    for (ModelRecord record : texts) {
      boolean isAfter = after.contains(record.orderUnixNanos());
      expected.merge(
          patterns.getOrDefault(body(record), "?"),
          List.of(isAfter ? 1L : 0L, isAfter ? 0L : 1L),
          (one, other) -> List.of(one.get(0) + other.get(0), one.get(1) + other.get(1)));
    }
    expected.values().removeIf(counts -> counts.getFirst() == 0);

    LogPatterns found =
        new IndexReads(fixture.index(), fixture.budget()).comparedPatterns(after, before);

    Map<String, List<Long>> counts = new TreeMap<>();
    found
        .patterns()
        .forEach(one -> counts.put(one.template(), List.of(one.count(), one.compared().count())));
    assertThat(counts).isEqualTo(expected);
  }

  private static LogRecordId lastId(MessagePattern pattern) {
    return new LogRecordId(
        pattern.last().partition(), pattern.last().offset(), pattern.last().index());
  }

  private static Map<String, Known> known(LogPatterns patterns) {
    Map<String, Known> known = new TreeMap<>();
    for (MessagePattern pattern : patterns.patterns()) {
      known.put(
          pattern.template(),
          new Known(
              pattern.count(),
              pattern.bySeverity(),
              pattern.byTime(),
              pattern.firstUnixNanos(),
              lastId(pattern)));
    }
    return known;
  }

  private static Map<String, Known> known(List<ModelRecord> texts) {
    Map<String, String> patterns =
        ReferencePatterns.patterns(texts.stream().map(LogPatternsRandomizedTest::body).toList());
    Map<String, List<ModelRecord>> byPattern = new TreeMap<>();
    for (ModelRecord record : texts) {
      byPattern
          .computeIfAbsent(patterns.getOrDefault(body(record), "?"), ignored -> new ArrayList<>())
          .add(record);
    }
    Map<String, Known> known = new TreeMap<>();
    byPattern.forEach(
        (pattern, of) -> known.put(pattern, known(of, new Long[7], new Long[BUCKETS])));
    return known;
  }

  private static Known known(List<ModelRecord> records, Long[] bySeverity, Long[] byTime) {
    Arrays.fill(bySeverity, 0L);
    Arrays.fill(byTime, 0L);
    for (ModelRecord record : records) {
      bySeverity[SeverityRange.numberOf(ReferenceFilter.severity(record.record()))]++;
      long time = record.orderUnixNanos() - LogIndexFixture.START_UNIX_NANOS;
      byTime[(int) (time / ((SPREAD + BUCKETS - 1) / BUCKETS))]++;
    }
    Comparator<ModelRecord> byTimeThenId =
        Comparator.comparingLong(ModelRecord::orderUnixNanos).thenComparing(ModelRecord::id);
    List<ModelRecord> sorted = records.stream().sorted(byTimeThenId).toList();
    return new Known(
        records.size(),
        List.of(bySeverity),
        List.of(byTime),
        sorted.getFirst().orderUnixNanos(),
        sorted.getLast().id());
  }

  private static String body(ModelRecord record) {
    return ReferencePatterns.message(record.record());
  }
}
