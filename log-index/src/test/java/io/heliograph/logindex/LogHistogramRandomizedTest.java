package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histograms of written and live pages, compared with counting record by record. */
class LogHistogramRandomizedTest {

  private static final int RECORDS = 3_100;
  private static final int REQUEST_RECORDS = 100;

  /** Every record has the first, half of them the second, and few the third. */
  private static final List<String> TEXTS = List.of("order", "filled", "late");

  private record Sent(long nanos, int severity, String text) {}

  private final SplittableRandom random = Seeds.random("LogHistogramRandomizedTest");
  private final List<Sent> sent = new ArrayList<>();

  @Test
  void buckets_countTheMatchingRecords(@TempDir Path directory) {
    LogIndexConfig config = new LogIndexConfig(300, LogIndexConfig.DEFAULT.pages());
    try (LogIndexFixture fixture = new LogIndexFixture(config, directory)) {
      while (sent.size() < RECORDS) {
        fixture.send(Requests.of("gateway", request()));
      }
      for (int round = 0; round < 200; round++) {
        long start = Requests.START + random.nextInt(-RECORDS / 2, RECORDS / 2);
        TimeRange range = new TimeRange(start, start + random.nextInt(1, 2 * RECORDS));
        String text = TEXTS.get(random.nextInt(TEXTS.size()));
        Filter filter = new Filter.Substring(LogFields.BODY, text, false);
        int most = random.nextBoolean() ? random.nextInt(1, 5) : random.nextInt(1, 40);
        LogHistogram histogram =
            new IndexReads(fixture.index(), fixture.budget()).histogram(range, filter, most);

        assertThat(histogram.buckets()).isNotEmpty();
        histogram.buckets().forEach(bucket -> check(bucket, text));
      }
    }
  }

  /** Severities are constant in long stretches and mixed in others. Some bodies are maps. */
  private List<LogRecord> request() {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < REQUEST_RECORDS; i++) {
      int severity = sent.size() / 700 % 2 == 0 ? 9 : random.nextInt(25);
      String text =
          "order"
              + (random.nextBoolean() ? " filled" : "")
              + (random.nextInt(40) == 0 ? " late" : "");
      Sent record = new Sent(sent.size() + random.nextLong(50), severity, text);
      sent.add(record);
      // The key of a map is not searched.
      KeyValueList map =
          KeyValueList.newBuilder().addValues(Requests.attribute("late", text)).build();
      records.add(
          Requests.at(record.nanos())
              .setSeverityNumberValue(severity)
              .setBody(
                  random.nextInt(5) == 0
                      ? AnyValue.newBuilder().setKvlistValue(map).build()
                      : Requests.text(text))
              .build());
    }
    return records;
  }

  private void check(LogHistogram.Bucket bucket, String text) {
    long[] expected = new long[SeverityRange.values().length];
    for (Sent record : sent) {
      long time = Requests.START + record.nanos();
      if (time >= bucket.startUnixNanos()
          && time < bucket.endUnixNanos()
          && record.text().contains(text)) {
        expected[SeverityRange.numberOf(record.severity())]++;
      }
    }
    assertThat(bucket.counts()).isEqualTo(Longs.asList(expected));
  }
}
