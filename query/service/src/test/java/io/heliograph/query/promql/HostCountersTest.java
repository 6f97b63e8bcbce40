package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.counter;
import static io.heliograph.query.promql.MetricQueries.deltas;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counters that count since boot, but have the start time of the process that exports them. */
class HostCountersTest {

  private static final String DISK = "system.disk.io";
  private static final double SINCE_BOOT = 1e9;

  private final MetricQueries queries = new MetricQueries();

  @AfterEach
  void close() {
    queries.close();
  }

  /** Points of a counter that grows by 1 per second and reaches {@code now}. Times are ages. */
  private static NumberDataPoint[] points(double now, long start, long... times) {
    return LongStream.of(times)
        .mapToObj(time -> point(start, time, now - time))
        .toArray(NumberDataPoint[]::new);
  }

  private double value(String query) {
    return queries.runQuery("sum(" + query + ")").getOrDefault("{}", Double.NaN);
  }

  @Test
  void firstPoint_isNoIncrease() {
    queries.send(attributes(), counter(DISK, points(SINCE_BOOT, 167, 165, 105, 45)));

    assertThat(queries.runQuery("increase(system_disk_io_total[4m])", 150)).isEmpty();
    assertThat(value("increase(system_disk_io_total[4m])")).isCloseTo(195, within(1e-6));
  }

  /** A range of hours is evaluated on summaries, and a new version is another OTLP series. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void processRestart_isNoReset(String nextVersion) {
    queries.send(
        attributes("service.instance.id", "a", "service.version", "1"),
        counter(DISK, points(SINCE_BOOT, 242, 240, 180, 120)));
    queries.send(
        attributes("service.instance.id", "a", "service.version", nextVersion),
        counter(DISK, points(SINCE_BOOT, 62, 60, 0)));

    assertThat(value("increase(system_disk_io_total[5m])")).isCloseTo(300, within(1e-6));
    assertThat(value("increase(system_disk_io_total[3h])")).isCloseTo(270, within(1e-6));
    assertThat(value("irate(system_disk_io_total[90s] offset 1m)")).isEqualTo(1);
    assertThat(value("resets(system_disk_io_total[5m])")).isZero();
  }

  @Test
  void reboot_isAReset() {
    queries.send(attributes(), counter(DISK, points(SINCE_BOOT, 242, 240, 180)));
    queries.send(attributes(), counter(DISK, points(100, 62, 60, 0)));

    assertThat(value("resets(system_disk_io_total[5m])")).isEqualTo(1);
  }

  @Test
  void hostsWithOneIdentity_areStillSeparatedByStartTime() {
    queries.send(attributes(), counter(DISK, points(SINCE_BOOT, 9000, 210, 150, 90, 30)));
    queries.send(attributes(), counter(DISK, points(SINCE_BOOT / 2, 5000, 180, 120, 60, 0)));

    assertThat(value("rate(system_disk_io_total[4m])")).isCloseTo(2, within(1e-6));
  }

  @Test
  void otherCountersAndDeltas_countTheirFirstPoint() {
    queries.send(
        attributes(),
        counter("system.orders", point(60, 30, 7)),
        deltas("system.network.io", point(60, 30, 5)));

    assertThat(value("increase(system_orders_total[5m])")).isEqualTo(7);
    assertThat(value("increase(system_network_io_total[5m])")).isEqualTo(5);
  }
}
