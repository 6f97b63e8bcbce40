package io.heliograph.server;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.server.ZoneReport.Moment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The arithmetic behind the published times of the zones. */
class ZoneReportTest {

  private static final long SECOND = 1_000_000_000L;

  @Test
  void resumed_successes_before_an_interruption_do_not_count() {
    Successes successes = new Successes();
    for (long second : new long[] {9, 10, 11, 19, 20, 21}) {
      successes.add(second * SECOND, second * SECOND);
    }
    // Begun before the fault.
    successes.add(9 * SECOND, 18 * SECOND);

    assertThat(successes.resumedAfter(10 * SECOND, 22 * SECOND)).contains(ofSeconds(9));
    assertThat(successes.resumedAfter(10 * SECOND, 15 * SECOND)).isEmpty();
    assertThat(successes.longestPause(10 * SECOND, 22 * SECOND)).isEqualTo(ofSeconds(8));
  }

  @Test
  void limits_writes_count_from_kafka_and_plain_reads_from_the_fault() {
    ZoneReport report = new ZoneReport();
    report.add(
        new ZoneReport.Row(
            "cut",
            List.of(),
            Map.of(
                Moment.KAFKA, ofSeconds(10),
                Moment.WRITE, ofSeconds(25),
                Moment.LEASE, ofSeconds(26),
                Moment.PLAIN_READ, ofSeconds(6))));

    assertThat(report.misses())
        .containsExactly("plain read, after the fault", "lease, after Kafka accepts");
    assertThat(report.page("", Map.of(), 0)).contains("| 16.0 | 15, missed |");
  }
}
