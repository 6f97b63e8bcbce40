package io.heliograph.logindex.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.otlp.OtlpValues;
import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore stores a record again, with another level than an older release gave it. */
final class DeletedLevelsTest {

  @ParameterizedTest
  @CsvSource({
    "level:error,       ERRO[0007] no stock,     0,  17, 1",
    "level:unspecified, ERRO[0007] no stock,     0,  17, 0",
    "level:error,       {\"level\":50},          17, 0,  0",
    "-level:error,      {\"level\":50},          17, 0,  1",
  })
  void deletionByLevel_ignoresTheStoredLevel(
      String query, String body, long original, long restored, int deleted)
      throws SearchBoxException {
    for (boolean includesEscaped : List.of(true, false)) {
      RecordDeletion deletion =
          RecordDeletion.of(SearchBox.filter(query), TimeRange.ALL, includesEscaped);

      assertThat(deleted(deletion, body, original)).as("original").isEqualTo(deleted);
      assertThat(deleted(deletion, body, restored)).as("replay").isEqualTo(deleted);
    }
  }

  private static int deleted(RecordDeletion deletion, String body, long storedLevel) {
    byte[] record =
        LogRecord.newBuilder()
            .setTimeUnixNano(1)
            .setBody(OtlpValues.text(body))
            .build()
            .toByteArray();
    try (PageBuilder page = new PageBuilder(PageOptions.LIVE);
        SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), () -> 0)) {
      // The only row takes the column's first value.
      page.longs(RecordColumns.FOUND_SEVERITY).add(storedLevel);
      new RecordColumnsBuilder(page).add(new LogRecordView().wrap(record, 0, record.length), 1);
      page.endRow();
      return deletion.deleted(page.snapshot(), budget).count();
    }
  }
}
