package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RecordDeletionTest {

  private static final long START = LogIndexFixture.START_UNIX_NANOS;

  private static long delete(LogIndexFixture logs, String word, TimeRange range) {
    CompletableFuture<DeletedRows> outcome =
        logs.delete(new Filter.Word(Field.intrinsic("body"), word), range);
    for (int tick = 0; tick < 10; tick++) {
      logs.tick();
    }
    assertThat(outcome).isCompleted();
    return outcome.join().count();
  }

  @Test
  void onlyMatchingRecordsOfTheRange_areDeleted() {
    LogsData.Builder request = LogsData.newBuilder();
    ScopeLogs.Builder records = request.addResourceLogsBuilder().addScopeLogsBuilder();
    for (int i = 0; i < 10; i++) {
      records
          .addLogRecordsBuilder()
          .setTimeUnixNano(START + i)
          .setBody(OtlpValues.text(i % 2 == 0 ? "even" : "odd"));
    }
    try (LogIndexFixture logs =
        new LogIndexFixture(LogIndexConfig.DEFAULT, FaultFileSystem.create().path("/logs"))) {
      logs.send(request.build());

      assertThat(delete(logs, "even", new TimeRange(START + 2, START + 6))).isEqualTo(2);

      assertThat(delete(logs, "even", TimeRange.ALL)).isEqualTo(3);
      assertThat(delete(logs, "odd", TimeRange.ALL)).isEqualTo(5);
    }
  }
}
