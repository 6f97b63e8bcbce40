package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.HOUR;
import static io.heliograph.analysis.schedule.Activity.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityDocumentTest {

  static final String VERSION_1 =
      """
      {"version":1,"untilUnixNano":"7200000000000","activities":[{"namespace":"bank","service":"ledger",\
      "work":"RUN","operation":"settle","periods":"DAEBAAULAQIBBw=="}]}\
      """;

  private final SplittableRandom random = Seeds.random("ActivityDocumentTest");

  @Test
  void version_1_keeps_its_meaning() {
    ActivityDocument document = ActivityDocument.parse(VERSION_1);
    assertThat(document.activities().values())
        .flatMap(Activity::periods)
        .containsExactly(
            new Period(HOUR, 65 * MINUTE, 1, 0, 5_000),
            new Period(2 * HOUR, 125 * MINUTE, 2, 1, 7_000));
    assertThat(ActivityDocument.parse(document.json())).isEqualTo(document);
    assertThatThrownBy(() -> ActivityDocument.parse("{\"version\":2}"))
        .hasMessageContaining("version 2");
  }

  @Test
  void random_bytes_are_rejected_or_give_ordered_periods() {
    for (int round = 0; round < Rounds.of(3_000, 1_000_000); round++) {
      byte[] bytes = new byte[random.nextInt(24)];
      random.nextBytes(bytes);
      try {
        Activity activity = ActivityDocument.decode(bytes);
        assertThat(Activity.of(activity.periods().stream())).isEqualTo(activity);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("corrupt");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "service, ledger, 0, 0",
    "service, ledger, 2, 1",
    "name, settle, 0, 0",
    "service, cart, 0, 2",
    "trace_id, 5b8a, 0, 2"
  })
  void deletion_removes_the_periods_that_it_selects(
      String field, String value, int fromHour, int remaining) {
    Filter filter =
        new Filter.Compare(Field.intrinsic(field), Filter.Comparison.EQUAL, Value.of(value));
    DocumentKey key = new DocumentKey(ActivityDocument.KIND, "part-1", "");
    var deletion =
        new DeletedActivity(filter, fromHour * HOUR, Long.MAX_VALUE, DocumentFilter.NONE);
    String json =
        deletion.filter(
            "default",
            new Document(new DocumentVersion(key, 1, 0, "", 0, false, "", ""), VERSION_1));
    assertThat(deletion.appliesTo(key)).isTrue();
    assertThat(ActivityDocument.parse(json).activities().values())
        .flatMap(Activity::periods)
        .hasSize(remaining);
    assertThat(json.contains("settle")).isEqualTo(remaining > 0);
  }

  @Test
  void deletion_of_a_minute_splits_a_long_period() {
    String json =
        ActivityDocument.parse(VERSION_1)
            .map((_, _) -> new Activity(List.of(new Period(0, 2 * HOUR, 240, 0, 0))))
            .json();
    var version =
        new DocumentVersion(
            new DocumentKey(ActivityDocument.KIND, "part-1", ""), 1, 0, "", 0, false, "", "");
    var deletion = new DeletedActivity(Filter.ALL, 61 * MINUTE, 62 * MINUTE, DocumentFilter.NONE);
    assertThat(
            ActivityDocument.parse(deletion.filter("default", new Document(version, json)))
                .activities()
                .values())
        .flatMap(Activity::periods)
        .containsExactly(
            new Period(0, HOUR, 120, 0, 0), new Period(65 * MINUTE, 2 * HOUR, 110, 0, 0));
  }

  @Test
  void random_requests_are_almost_never_a_job() {
    int rounds = Rounds.of(2_000, 200_000);
    assertThat(
            IntStream.range(0, rounds).filter(_ -> Timetable.isScheduled(randomRequests())).count())
        .isLessThanOrEqualTo(1 + rounds / 5_000);
  }

  private Activity randomRequests() {
    long mean = Math.round(5 * MINUTE * Math.pow(300, random.nextDouble()));
    long width = random.nextBoolean() ? HOUR : Activity.SLOT;
    return Activity.of(
        random
            .longs(30, 0, 30 * mean)
            .map(time -> time - time % width)
            .mapToObj(time -> new Period(time, time + width, 1, 0, 1)));
  }
}
