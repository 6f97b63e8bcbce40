package io.heliograph.upgrade.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.rollup.EntryFilter;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replayed deletion removes the records that it removed in the release that wrote it. */
final class ReplayedDeletionTest {

  private static final long NOW = 1_700_000_000_000_000_000L;
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

  @ParameterizedTest
  @CsvSource({
    "timeout,           failed Timeout,                       1, 1",
    "timeout,           failed\\nTimeout,                     0, 1",
    "time* OR refused,  failed\\nTimeout,                     0, 1",
    "\"failed timeout\", failed\\nTimeout,                    0, 1",
    "failed -timeout,   failed\\nTimeout,                     1, 0",
    "body.qty:5,        side=buy qty=5,                       1, 1",
    "body.qty:5,        side=buy|qty=5,                       0, 1",
    "body.side:buy,     side=buy|qty=5,                       0, 1",
    "body.35:D,         8=FIX.4.4|9=5|35=D|10=000|,           0, 1",
    "body.m.35:D,       {\"m\":\"8=FIX.4.4|9=5|35=D|10=000|\"}, 0, 1",
    "level:error,       ERROR no stock,                       1, 1",
    "level:error,       ERRO[0007] no stock,                  0, 1",
    "level:unspecified, ERRO[0007] no stock,                  1, 0",
    "level:warn,        ts=1|level=warn|msg=x,                0, 1",
    "level:error,       {\"level\":50},                       1, 0",
    "stock level:info,  LOG_ERROR INFO no stock,              1, 0",
    "*123,              blk_123,                              1, 1",
    "/\\b10\\.1\\.2\\.3\\b/, IP 10.1.2.3.443 > host,          1, 1",
  })
  void version1_readsNeitherEscapesNorLaterFieldsAndLevels(
      String query, String body, long byVersion1, long later) throws SearchBoxException {
    assertThat(deleted(1, query, line(body))).isEqualTo(byVersion1);
    for (int version : List.of(2, 3, 5, RowDeletion.FORMAT)) {
      assertThat(deleted(version, query, line(body))).as("version %s", version).isEqualTo(later);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "smith,           CORP\\tsmith,     1, 0",
    "sm*h,            small CORP\\tsmith, 1, 0",
    "-(-smith),       CORP\\tsmith,     1, 0",
    "tsmith,          CORP\\tsmith,     1, 1",
    "failed -timeout, failed\\nTimeout, 0, 0",
  })
  void version4_findsWordsOnlyAsWritten(String query, String body, long found, long asWritten)
      throws SearchBoxException {
    assertThat(deleted(3, query, line(body))).isEqualTo(found);
    assertThat(deleted(4, query, line(body))).isEqualTo(asWritten);
  }

  @Test
  void versionsBefore5_readNeitherBytesNorEscapedLettersNorWrittenIds() throws SearchBoxException {
    AnyValue bytes =
        AnyValue.newBuilder()
            .setBytesValue(ByteString.copyFromUtf8("ERROR qty=5 rejected"))
            .build();
    LogRecord inBody = line("").toBuilder().setBody(bytes).build();
    LogRecord inAttribute =
        line("").toBuilder()
            .addAttributes(KeyValue.newBuilder().setKey("reason").setValue(bytes))
            .build();
    Map<String, LogRecord> cases =
        Map.of(
            "rejected",
            inBody,
            "body.qty:5",
            inBody,
            "level:error",
            inBody,
            "reason:*rejected",
            inAttribute,
            "Börse",
            line("B\\u00f6rse"),
            "trace:" + TRACE,
            line("trace_id=" + TRACE));

    for (String query : cases.keySet()) {
      for (int version = 1; version <= 7; version++) {
        assertThat(deleted(version, query, cases.get(query)))
            .as("%s by version %s", query, version)
            .isEqualTo(version < 5 ? 0 : 1);
      }
    }
  }

  @Test
  void versionsBefore5_takeATimestampInMillisecondsAsItIs() throws SearchBoxException {
    LogRecord sent = line("late").toBuilder().setTimeUnixNano(NOW / 1_000_000).build();
    Filter filter = SearchBox.filter("late");

    assertThat(deleted(new RowDeletion(Signal.LOGS, filter, NOW, NOW + 1, 2), sent)).isZero();
    assertThat(deleted(new RowDeletion(Signal.LOGS, filter, NOW, NOW + 1, 5), sent)).isOne();
  }

  @Test
  void version1_keepsAQuoteWithAWordAfterAnEscape() throws SearchBoxException {
    assertThat(masks(1, "failed\\nTimeout")).isFalse();
    assertThat(masks(1, "failed Timeout")).isTrue();
    assertThat(masks(2, "failed\\nTimeout")).isTrue();
  }

  private static boolean masks(int version, String quote) throws SearchBoxException {
    RowDeletion deletion = deletion(version, "body:timeout");
    return new EntryFilter(deletion.filter(), RecordDeletion.words(deletion))
        .finds(new SummaryEntry(), SliceDeletion.MESSAGE_FIELDS, quote);
  }

  private static LogRecord line(String body) {
    return LogRecord.newBuilder().setTimeUnixNano(NOW).setBody(OtlpValues.text(body)).build();
  }

  private static RowDeletion deletion(int version, String query) throws SearchBoxException {
    return new RowDeletion(Signal.LOGS, SearchBox.filter(query), 0, Long.MAX_VALUE, version);
  }

  private static long deleted(int version, String query, LogRecord sent) throws SearchBoxException {
    return deleted(deletion(version, query), sent);
  }

  private static long deleted(RowDeletion deletion, LogRecord sent) {
    LogsData.Builder request = LogsData.newBuilder();
    request.addResourceLogsBuilder().addScopeLogsBuilder().addLogRecords(sent);
    PageStoreEnvironment environment =
        PageStoreEnvironment.onConsumerThread(
            InstantSource.fixed(Instant.ofEpochSecond(0, NOW)),
            () -> 0,
            new MemoryBudget(256L << 20),
            Runnable::run,
            1);
    try (LogIndex index =
        LogIndex.open(
            LogIndexConfig.DEFAULT, FaultFileSystem.create().path("/logs"), environment)) {
      UUID id = new UUID(1, 1);
      CompletableFuture<DeletedRows> outcome = index.consumer().deletions().await(id);
      byte[] records = request.build().toByteArray();
      byte[] payload = deletion.toPayload();
      index
          .consumer()
          .apply(
              new IngestFrame(
                  Signal.LOGS, "shop", NOW, IngestFrame.OTLP_PROTOBUF, records, 0, records.length),
              new LogPosition(0, 0));
      index
          .consumer()
          .apply(
              new IngestFrame(
                  FrameKind.DELETION,
                  "shop",
                  NOW,
                  deletion.formatVersion(),
                  payload,
                  0,
                  payload.length,
                  id),
              new LogPosition(0, 1));
      for (int tick = 0; tick < 10; tick++) {
        index.consumer().tick(0, 2);
      }
      assertThat(outcome).isCompleted();
      return outcome.join().count();
    }
  }
}
