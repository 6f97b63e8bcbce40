package io.heliograph.query.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotesTest {
  private static final String TENANT = "default";
  private static final long MINUTE = 60_000_000_000L;

  private static void add(DocumentStore store, int minute) {
    String json = "{\"folder\": \"%d 0\"}".formatted(minute * MINUTE);
    store
        .consumer()
        .apply(
            new DocumentChange(DocumentKey.ofNote("n" + minute), 0, "", json)
                .toFrame(TENANT, minute * MINUTE, new UUID(1, minute)),
            new LogPosition(0, minute - 1));
  }

  private static List<String> warnings(DocumentStore store, int fromMinute) {
    ListNotesRequest request =
        ListNotesRequest.newBuilder()
            .setRange(TimeRange.newBuilder().setStartUnixNano(fromMinute * MINUTE))
            .setLimit(1)
            .build();
    return new Notes(store).list(TenantScope.all(TENANT), request).getWarningsList();
  }

  @Test
  void list_warns_onlyIfItsRangeReachesBackToEvictedNotes(@TempDir Path directory) {
    try (DocumentStore store = DocumentStore.open(directory, () -> 0)) {
      for (int minute = 1; minute < 10_000; minute++) {
        add(store, minute);
      }
      assertThat(warnings(store, 0)).isEmpty();

      add(store, 10_000);
      add(store, 10_001);

      assertThat(warnings(store, 1))
          .singleElement()
          .asString()
          .contains("before 1970-01-01T00:02:01Z");
      assertThat(warnings(store, 3)).isEmpty();
    }
  }
}
