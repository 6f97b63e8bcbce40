package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.DeleteDataPointsRequest;
import io.heliograph.api.v1.DeleteDataPointsResponse;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.api.v1.DeletionExample;
import io.heliograph.api.v1.DeletionMatches;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.DocumentServiceGrpc.DocumentServiceBlockingStub;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.admin.DeletionBackups;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends deletions to the front server of two shards. */
class ShardedDeletionTest {

  private static final Filter OF_ORDERS =
      Filter.newBuilder()
          .setCondition(
              Condition.newBuilder()
                  .setIntrinsic("service")
                  .setComparison(Comparison.COMPARISON_EQUAL)
                  .setValue(OtlpValues.text("orders")))
          .build();

  private ShardedFixture shards;
  private AdminServiceFutureStub admin;

  @BeforeEach
  void open(@TempDir Path directory) {
    shards = new ShardedFixture(directory, 2);
    admin = AdminServiceGrpc.newFutureStub(shards.front().channel());
  }

  @AfterEach
  void close() {
    shards.close();
  }

  /** Gives each shard a span, a log record and a series of the service orders. */
  private void send() {
    for (int shard = 0; shard < 2; shard++) {
      LogRecord record = LogRecord.newBuilder().setTimeUnixNano(Telemetry.START_UNIX_NANOS).build();
      shards.send(
          shard, Signal.LOGS, QueryFixture.TENANT, Telemetry.logs("orders", List.of(record)));
      shards.send(shard, Signal.TRACES, QueryFixture.TENANT, Telemetry.trace(shard));
      shards.send(shard, Signal.METRICS, QueryFixture.TENANT, Telemetry.metrics());
    }
    shards.tick();
  }

  private DeleteSpansResponse deleteSpans(Filter filter) {
    return Ticks.until(
        admin.deleteSpans(DeleteSpansRequest.newBuilder().setFilter(filter).build()), shards::tick);
  }

  private DeleteLogRecordsResponse deleteRecords(Filter filter) {
    return Ticks.until(
        admin.deleteLogRecords(DeleteLogRecordsRequest.newBuilder().setFilter(filter).build()),
        shards::tick);
  }

  private DeleteDataPointsResponse deletePoints(Filter filter) {
    return Ticks.until(
        admin.deleteDataPoints(DeleteDataPointsRequest.newBuilder().setFilter(filter).build()),
        shards::tick);
  }

  /** Gives a shard an object store, whose uploads fail for a reason or succeed. */
  private void setObjectStore(int shard, Optional<String> failure) {
    shards.replica(shard, 0).server.status =
        new ServerStatus() {
          @Override
          public GetStatusResponse of(String tenant) {
            return GetStatusResponse.getDefaultInstance();
          }

          @Override
          public boolean hasObjectStore() {
            return true;
          }

          @Override
          public Optional<String> backUp() {
            return failure;
          }
        };
  }

  @Test
  void deletion_failsAsAWholeWhileAShardIsDown_andThenCountsAllShards() {
    send();
    shards.stop(1);
    assertThatThrownBy(() -> deleteSpans(OF_ORDERS)).hasMessageContaining("UNAVAILABLE: shard 1");
    assertThatThrownBy(() -> deleteRecords(OF_ORDERS)).hasMessageContaining("UNAVAILABLE: shard 1");
    assertThatThrownBy(() -> deletePoints(OF_ORDERS)).hasMessageContaining("UNAVAILABLE: shard 1");

    shards.start(1);

    assertThat(deleteSpans(OF_ORDERS).getDeletedCount()).isEqualTo(2);
    assertThat(deleteRecords(OF_ORDERS).getDeletedCount()).isEqualTo(2);
    assertThat(deletePoints(OF_ORDERS).getSeriesCount()).isEqualTo(2);
    Filter emptyPart = Filter.newBuilder().setNot(Filter.getDefaultInstance()).build();
    assertThatThrownBy(() -> deleteRecords(emptyPart)).hasMessageContaining("has an empty part");
  }

  @Test
  void deletionByTrace_findsTheIdsInLines() {
    String id = "4bf92f3577b34da6a3ce929d0e0e4736";
    sendRecords("trace_id=" + id, "trace_id=" + id);

    assertThat(preview(ofRecords("trace:" + id)).getDeleted().getCount()).isEqualTo(2);
    assertThat(delete("trace:" + id, false).getDeletedCount()).isEqualTo(2);
  }

  private PreviewDeletionResponse preview(PreviewDeletionRequest.Builder request) {
    return Ticks.until(admin.previewDeletion(request.build()), shards::tick);
  }

  private static PreviewDeletionRequest.Builder ofRecords(String query) {
    return PreviewDeletionRequest.newBuilder()
        .setLogRecords(DeleteLogRecordsRequest.newBuilder().setQuery(query));
  }

  private DeleteLogRecordsResponse delete(String query, boolean includesEscaped) {
    var request =
        DeleteLogRecordsRequest.newBuilder().setQuery(query).setIncludeEscaped(includesEscaped);
    return Ticks.until(admin.deleteLogRecords(request.build()), shards::tick);
  }

  /** Sends the bodies to the shards in turn, each later than the one before. */
  private void sendRecords(String... bodies) {
    for (int i = 0; i < bodies.length; i++) {
      LogRecord record =
          LogRecord.newBuilder()
              .setTimeUnixNano(Telemetry.START_UNIX_NANOS + i)
              .setBody(OtlpValues.text(bodies[i]))
              .build();
      shards.send(
          i % 2, Signal.LOGS, QueryFixture.TENANT, Telemetry.logs("service-" + i, List.of(record)));
    }
    shards.tick();
  }

  @Test
  void wordAfterAnEscape_isReported_andDeletedOnlyOnRequest() {
    sendRecords("smith left", "CORP\\tsmith", "failed\\nsmith", "hello Smith", "jones");

    PreviewDeletionResponse preview = preview(ofRecords("smith"));
    DeleteLogRecordsResponse deleted = delete("smith", false);

    assertThat(preview.getDeleted().getExamplesList())
        .extracting(example -> example.getService() + ": " + example.getText())
        .containsExactly("service-3: hello Smith", "service-0: smith left");
    assertThat(preview.getEscaped().getExamplesList())
        .extracting(DeletionExample::getText)
        .containsExactly("failed\\nsmith", "CORP\\tsmith");
    assertThat(deleted.getDeletedCount()).isEqualTo(2);
    assertThat(deleted.getEscapedCount()).isEqualTo(2);
    assertThat(deleted.getWarningsList()).singleElement().asString().contains("include_escaped");

    DeleteLogRecordsResponse rest = delete("smith", true);
    assertThat(rest.getDeletedCount()).isEqualTo(2);
    assertThat(rest.getWarningsList()).isEmpty();
  }

  @Test
  void preview_countsAllRecords_andShowsTheNewestFive() {
    sendRecords("a 0", "a 1", "a 2", "a 3", "a 4", "a 5", "a " + "😀".repeat(600));

    DeletionMatches deleted = preview(ofRecords("a")).getDeleted();

    assertThat(deleted.getCount()).isEqualTo(7);
    assertThat(deleted.getExamplesList())
        .extracting(DeletionExample::getText)
        .containsExactly("a " + "😀".repeat(498) + "…", "a 5", "a 4", "a 3", "a 2");
  }

  @Test
  void preview_ofSpansAndPoints_countsWhatTheDeletionRemoves() {
    send();
    var spans =
        PreviewDeletionRequest.newBuilder()
            .setSpans(DeleteSpansRequest.newBuilder().setFilter(OF_ORDERS));
    var points =
        PreviewDeletionRequest.newBuilder()
            .setDataPoints(DeleteDataPointsRequest.newBuilder().setFilter(OF_ORDERS));

    assertThat(preview(points).getComplete()).isTrue();
    assertThat(preview(points).getSeriesCount())
        .isEqualTo(2)
        .isEqualTo(deletePoints(OF_ORDERS).getSeriesCount());
    assertThat(preview(spans).getDeleted().getExamples(0).getService()).isEqualTo("orders");
    assertThat(preview(spans).getDeleted().getCount())
        .isEqualTo(2)
        .isEqualTo(deleteSpans(OF_ORDERS).getDeletedCount());
    assertThat(preview(points).getDeleted().getCount()).isZero();
    assertThat(preview(spans).getDeleted().getCount()).isZero();
  }

  @Test
  void preview_rejectsWhatTheDeletionRejects() {
    assertThatThrownBy(() -> preview(ofRecords("*"))).hasMessageContaining("matches everything");
    assertThatThrownBy(() -> preview(PreviewDeletionRequest.newBuilder()))
        .hasMessageContaining("deletion: missing");
  }

  @Test
  void preview_withoutAShard_isIncomplete() {
    sendRecords("smith", "smith");
    shards.stop(1);

    PreviewDeletionResponse preview = preview(ofRecords("smith"));

    assertThat(preview.getDeleted().getCount()).isEqualTo(1);
    assertThat(preview.getComplete()).isFalse();
    assertThat(preview.getWarningsList()).singleElement().asString().contains("shard 1");
  }

  @Test
  void response_warnsOfEachShardWhoseBackupLacksTheDeletion() {
    assertThat(deleteRecords(OF_ORDERS).getWarningsList()).isEmpty();

    setObjectStore(0, Optional.empty());
    assertThat(deleteRecords(OF_ORDERS).getWarningsList())
        .singleElement()
        .asString()
        .startsWith("not yet backed up (shard 1: no object store is configured)");

    setObjectStore(1, Optional.of("timeout"));
    assertThat(deleteRecords(OF_ORDERS).getWarningsList())
        .containsExactly(DeletionBackups.warning("shard 1: timeout"));

    setObjectStore(1, Optional.empty());
    assertThat(deleteRecords(OF_ORDERS).getWarningsList()).isEmpty();
  }

  @Test
  void documents_waitForTheBackupOfTheFrontShard_onlyIfTheyAreDeleted() {
    setObjectStore(0, Optional.of("timeout"));
    DocumentServiceBlockingStub documents =
        DocumentServiceGrpc.newBlockingStub(shards.front().channel());
    DocumentKey key = DocumentKey.newBuilder().setKind("dashboard").setName("orders").build();

    PutDocumentResponse put =
        documents.putDocument(PutDocumentRequest.newBuilder().setKey(key).setJson("{}").build());
    DeleteDocumentResponse deleted =
        documents.deleteDocument(
            DeleteDocumentRequest.newBuilder().setKey(key).setBaseVersion(1).build());

    assertThat(put.getWarningsList()).isEmpty();
    assertThat(deleted.getWarningsList()).containsExactly(DeletionBackups.warning("timeout"));
  }
}
