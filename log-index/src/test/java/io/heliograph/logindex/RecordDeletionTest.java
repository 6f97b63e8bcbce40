package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordDeletionTest {

  private static final long START = LogIndexFixture.START_UNIX_NANOS;

  private static long delete(LogIndexFixture logs, String word, TimeRange range) {
    return count(logs, logs.delete(new Filter.Word(Field.intrinsic("body"), word), range));
  }

  private static long count(LogIndexFixture logs, CompletableFuture<DeletedRows> outcome) {
    for (int tick = 0; tick < 10; tick++) {
      logs.tick();
    }
    assertThat(outcome).isCompleted();
    return outcome.join().count();
  }

  private static long deleted(boolean includesEscaped, Filter filter, String body) {
    LogsData.Builder request = LogsData.newBuilder();
    request
        .addResourceLogsBuilder()
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .setTimeUnixNano(START)
        .setBody(OtlpValues.text(body));
    try (LogIndexFixture logs =
        new LogIndexFixture(LogIndexConfig.DEFAULT, FaultFileSystem.create().path("/logs"))) {
      logs.send(request.build());
      return count(logs, logs.delete(filter, TimeRange.ALL, includesEscaped));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "smith,             login of CORP\\tsmith,   1, 0",
    "smith,             login of CORP\\bsmith,   1, 0",
    "345,               order #012345,           1, 0",
    "smi*,              CORP\\tsmith,            1, 0",
    "sm*h,              small CORP\\tsmith,      1, 0",
    "j-sm*h,            CORP\\tj-smith,          1, 0",
    "-(-smith),         CORP\\tsmith,            1, 0",
    "smith,             CORP\\smith,             1, 1",
    "sm*h,              CORP\\smith,             1, 1",
    "tsmith,            CORP\\tsmith,            1, 1",
    "failed -timeout,   failed\\nTimeout,        0, 0",
    "failed -ti*ut,     failed\\nTimeout,        0, 0",
    "body.qty:5,        side=buy|qty=5,          1, 1",
    "body.35:D,         8=FIX.4.4|9=5|35=D|10=000|, 1, 1",
    "level:error,       ERRO[0007] no stock,     1, 1",
  })
  void deletionAsWritten_findsWordsOnlyAsWritten_andNeverMoreThanASearch(
      String query, String body, long found, long asWritten) throws SearchBoxException {
    Filter filter = SearchBox.filter(query);

    assertThat(deleted(true, filter, body)).isEqualTo(found);
    assertThat(deleted(false, filter, body)).isEqualTo(asWritten);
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
