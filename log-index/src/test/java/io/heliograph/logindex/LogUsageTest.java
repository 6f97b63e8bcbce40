package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Storage used by the records of two services that alternate; one sends 128 random bytes per
 * record.
 */
class LogUsageTest {

  private static final int PAGE_ROWS = 20;
  private static final int RANDOM_BYTES = 128;

  @TempDir Path directory;

  private LogIndexFixture filled(int pages) {
    LogIndexFixture logs =
        new LogIndexFixture(SmallConfig.of(PAGE_ROWS, Duration.ofHours(1)), directory);
    SplittableRandom random = new SplittableRandom(27);
    for (int page = 0; page < pages; page++) {
      List<LogRecord> records = new ArrayList<>();
      for (int row = 0; row < PAGE_ROWS; row++) {
        byte[] bytes = new byte[page % 2 == 0 ? RANDOM_BYTES : 0];
        random.nextBytes(bytes);
        records.add(
            Requests.at((long) page * PAGE_ROWS + row)
                .addAttributes(Requests.attribute("payload", HexFormat.of().formatHex(bytes)))
                .addAttributes(Requests.attribute("zone", "a"))
                .build());
      }
      logs.send(Requests.of(page % 2 == 0 ? "heavy" : "light", records));
    }
    logs.reopen();
    return logs;
  }

  private static PageUsage usage(LogIndexFixture logs, TimeRange range) {
    try (SearchBudget budget = logs.budget()) {
      return logs.index()
          .usage(
              TenantScope.all(LogIndexFixture.TENANT),
              range,
              PageUsageReader.SAMPLED_PAGES,
              budget);
    }
  }

  private static long sizeBytes(PageUsage usage, String... services) {
    return usage.services().stream()
        .filter(service -> List.of(services).contains(service.name()))
        .mapToLong(PageUsage.OfService::sizeBytes)
        .sum();
  }

  @Test
  void ofManyPages_recordsAreCounted_andBytesProjectedFromASample() {
    int pages = 2 * PageUsageReader.SAMPLED_PAGES;
    long each = (long) pages * PAGE_ROWS / 2;
    try (LogIndexFixture logs = filled(pages)) {
      PageUsage usage = usage(logs, TimeRange.ALL);

      assertThat(usage.pages()).isEqualTo(pages);
      assertThat(usage.sampledPages()).isEqualTo(PageUsageReader.SAMPLED_PAGES);
      assertThat(usage.services())
          .extracting(PageUsage.OfService::name, PageUsage.OfService::rows)
          .containsExactlyInAnyOrder(tuple("heavy", each), tuple("light", each));
      assertThat(sizeBytes(usage, "heavy", "light"))
          .isCloseTo(
              logs.index().storageTotals(LogIndexFixture.TENANT).sizeBytes(),
              withinPercentage(0.01));
      assertThat(sizeBytes(usage, "heavy")).isGreaterThan(3 * sizeBytes(usage, "light"));
      assertThat(usage.groups())
          .extracting(group -> new PageUsage.OfService(group.group().service(), group.rows(), 0))
          .containsExactlyInAnyOrder(
              new PageUsage.OfService("heavy", each, 0), new PageUsage.OfService("light", each, 0));
      assertThat(usage.groups().stream().mapToLong(PageUsage.OfGroup::sizeBytes).sum())
          .isCloseTo(sizeBytes(usage, "heavy", "light"), withinPercentage(0.01));
      PageUsage.OfAttribute largest =
          Collections.max(
              usage.attributes(), Comparator.comparingLong(PageUsage.OfAttribute::sizeBytes));
      assertThat(largest.key()).isEqualTo("payload");
      assertThat(largest.level()).isEqualTo(Level.ITEM);
      // Random data does not compress.
      assertThat(largest.sizeBytes()).isCloseTo(each * RANDOM_BYTES, withinPercentage(20));
      assertThat(usage.attributes())
          .extracting(PageUsage.OfAttribute::key)
          .containsExactlyInAnyOrder("payload", "zone", "service.name");
    }
  }

  @Test
  void ofPagesThatTheRangeCuts_onlyItsRecordsCount() {
    try (LogIndexFixture logs = filled(10)) {
      long start = LogIndexFixture.START_UNIX_NANOS;
      PageUsage cut = usage(logs, new TimeRange(start + 10, start + 110));

      assertThat(cut.isCut()).isTrue();
      assertThat(cut.services())
          .extracting(PageUsage.OfService::name, PageUsage.OfService::rows)
          .containsExactlyInAnyOrder(tuple("heavy", 50L), tuple("light", 50L));
      assertThat(sizeBytes(cut, "heavy", "light"))
          .isCloseTo(
              sizeBytes(usage(logs, TimeRange.ALL), "heavy", "light") / 2, withinPercentage(5));
    }
  }
}
