package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.result.KnownLogKeys;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The known keys include those of a scan, whichever pages the rollups cover. */
class KnownKeysTest {

  private static final String TENANT = LogIndexFixture.TENANT;
  private static final long HOUR = Duration.ofHours(1).toNanos();

  private final SplittableRandom random = Seeds.random("KnownKeysTest");
  private final LogIndexFixture logs =
      new LogIndexFixture(
          SmallConfig.of(50, Duration.ofMinutes(1)), FaultFileSystem.create().path("/logs"));

  @AfterEach
  void close() {
    logs.close();
  }

  @Test
  @Tag("slow")
  void knownKeys_includeThoseOfAScan() throws IOException {
    for (int step = 0; step < 60; step++) {
      send(random.nextLong(6 * HOUR), "key" + step, random.nextInt(1, 80));
      switch (random.nextInt(6)) {
        case 0 -> logs.pass(Duration.ofMinutes(2));
        case 1 -> logs.crashAndRecover();
        case 2, 3 -> rollUp();
        default -> {}
      }
      long start = Requests.START + random.nextLong(5 * HOUR);
      TimeRange range = new TimeRange(start, start + random.nextLong(1, 2 * HOUR));
      try (SearchBudget budget = logs.budget()) {
        List<AttributeKey> scanned =
            logs.index().keys(TenantScope.all(TENANT), range, Sampling.NONE, budget).keys();
        assertThat(known(range, budget).keys()).containsAll(scanned);
      }
    }
  }

  @Test
  void afterARestart_noPageIsRead() throws IOException {
    send(0, "key", 200);
    logs.pass(Duration.ofMinutes(2));
    rollUp();
    logs.restart();

    try (SearchBudget budget = logs.budget()) {
      assertThat(known(new TimeRange(Requests.START + 7, Requests.START + 9), budget).keys())
          .extracting(AttributeKey::key)
          .contains("service.name", "key.7");
      assertThat(budget.statistics().pagesDecoded()).isZero();
    }
  }

  @Test
  void hourWithTooManyKeys_isReadFromItsPages() throws IOException {
    send(0, "key", KeySummary.KEYS_MAX + 1);
    logs.pass(Duration.ofMinutes(2));
    rollUp();

    try (SearchBudget budget = logs.budget()) {
      assertThat(known(TimeRange.ALL, budget).keys()).hasSize(KeySummary.KEYS_MAX + 2);
      assertThat(budget.statistics().pagesDecoded()).isPositive();
    }
  }

  @Test
  void rangeWithFarTooManyKeys_hasNoKnownKeys_butEachIsFound() throws SearchBoxException {
    LogRecord.Builder wide = Requests.at(0, "wide").toBuilder();
    IntStream.range(0, 60_000)
        .forEach(i -> wide.addAttributes(Requests.attribute("u" + i, "v" + i)));
    logs.send(Requests.of("orders", wide.build()));

    for (int stage = 0; stage < 2; stage++) {
      try (SearchBudget budget = logs.budget()) {
        assertThat(logs.index().knownKeys(TenantScope.all(TENANT), TimeRange.ALL, budget))
            .isEmpty();
        LogSearch search = LogSearch.newest(TimeRange.ALL, SearchBox.filter("u59999:v59999"), 1);
        assertThat(
                Requests.bodies(
                    logs.index().search(TenantScope.all(TENANT), search, budget).batch()))
            .containsExactly("wide");
      }
      logs.pass(Duration.ofMinutes(2));
    }
  }

  /** Sends records that are a nanosecond apart, each with a key of its own. */
  private void send(long nanos, String prefix, int count) {
    List<LogRecord> records =
        IntStream.range(0, count)
            .mapToObj(i ->
                Requests.at(nanos + i)
                    .addAttributes(Requests.attribute(prefix + "." + i, "v"))
                    .build())
            .toList();
    logs.send(Requests.of("orders", records));
  }

  private void rollUp() throws IOException {
    logs.index().rollups().updateAll(List.of(LogIndex.keyRollup()));
  }

  private KnownLogKeys known(TimeRange range, SearchBudget budget) {
    return logs.index().knownKeys(TenantScope.all(TENANT), range, budget).orElseThrow();
  }
}
