package io.heliograph.logindex;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordSampleTest {

  private static final int INFO = 9;
  private static final int ERROR = 17;

  private final SplittableRandom random = new SplittableRandom(1);
  private final LogIndexFixture logs =
      new LogIndexFixture(
          new LogIndexConfig(
              500, SmallConfig.of(500, Duration.ofMinutes(1)).pages().sampling(1_000)),
          FaultFileSystem.create().path("/logs"));

  @AfterEach
  void close() {
    logs.close();
  }

  @Test
  @Tag("slow")
  void mergedSample_keepsRecordsAndPositions_andFavoursRareOnes() throws IOException {
    for (int round = 0; round < 100; round++) {
      if (round % 25 == 0) {
        logs.changeLanes(random);
      }
      logs.send(Requests.of("shop", IntStream.range(0, 300).mapToObj(_ -> record()).toList()));
      logs.send(Requests.of("billing", record()));
    }
    logs.pass(Duration.ofMinutes(2));
    logs.index().rollups().updateAll(List.of());

    Map<ModelRecord, Long> sample = sample(12_000);

    assertThat(sample.values()).contains(8L).allMatch(weight -> weight <= 8);
    assertThat(estimated(sample, _ -> true)).isBetween(0.95, 1.05);
    Predicate<ModelRecord> isError = each -> each.record().getSeverityNumberValue() == ERROR;
    Predicate<ModelRecord> isBilling = each -> each.resource().toString().contains("billing");
    assertThat(estimated(sample, isError)).isBetween(0.95, 1.05);
    assertThat(estimated(sample, isBilling)).isBetween(0.9, 1.1);
    assertThat(sample.keySet().stream().filter(isError.or(isBilling)).count())
        .isGreaterThan(logs.records.stream().filter(isError.or(isBilling)).count() * 3 / 4);
    assertThat(sample.size()).isLessThan(logs.records.size() * 5 / 2 / 8);
  }

  @Test
  void uncoveredPages_areSampledWhileTheyAreScanned_ifTheyHaveTooManyRecords() {
    logs.send(Requests.of("shop", IntStream.range(0, 4_000).mapToObj(_ -> record()).toList()));
    logs.pass(Duration.ofSeconds(20));
    assertThat(sample(5_000).values()).hasSize(4_000).containsOnly(1L);

    Map<ModelRecord, Long> sample = sample(1_000);

    assertThat(sample).hasSizeBetween(400, 1_250);
    assertThat(estimated(sample, _ -> true)).isBetween(0.85, 1.15);
    assertThat(estimated(sample, each -> each.record().getSeverityNumberValue() == ERROR)).isOne();
  }

  private LogRecord record() {
    return Requests.at(random.nextLong(1_000_000_000))
        .setBody(Requests.text("order " + random.nextInt()))
        .setSeverityNumberValue(random.nextInt(100) == 0 ? ERROR : INFO)
        .build();
  }

  /** The estimated number of some records, divided by the true one. */
  private double estimated(Map<ModelRecord, Long> sample, Predicate<ModelRecord> condition) {
    return sample.keySet().stream().filter(condition).mapToDouble(sample::get).sum()
        / (double) logs.records.stream().filter(condition).count();
  }

  private Map<ModelRecord, Long> sample(long rows) {
    Map<LogRecordId, ModelRecord> byId =
        logs.records.stream().collect(Collectors.toMap(ModelRecord::id, Function.identity()));
    Map<ModelRecord, Long> found = new HashMap<>();
    String tenant = LogIndexFixture.TENANT;
    try (SearchBudget budget = logs.budget();
        LogSamples samples =
            logs.index().samples(TenantScope.all(tenant), TimeRange.ALL, rows, budget)) {
      Sample sample = samples.sample().orElseThrow();

      for (ScannedPage scanned :
          sample
              .snapshot()
              .scan(Candidates.ALL, TimeRange.ALL, ScanOrder.NEWEST_FIRST, budget)
              .rest()) {
        PageReader columns = scanned.openMasked();
        Optional<long[]> weights = sample.weights(columns);
        RecordPage page = new RecordPage(columns);
        for (int row : scanned.mask().visibleRows(columns).toArray()) {
          ModelRecord sent =
              requireNonNull(byId.get(new LogRecordId(0, page.offset(row), page.index(row))));
          assertThat(page.row(page.offset(row), page.index(row))).isEqualTo(row);
          assertThat(page.body(row).toArray()).isEqualTo(sent.record().getBody().toByteArray());
          assertThat(found.put(sent, weights.isPresent() ? weights.get()[row] : 1)).isNull();
        }
      }
    }
    return found;
  }
}
