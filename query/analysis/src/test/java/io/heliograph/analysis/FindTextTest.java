package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.FindTextRequest;
import io.heliograph.api.v1.FindTextResponse;
import io.heliograph.api.v1.TextPlace;
import io.heliograph.api.v1.TextPlace.Signal;
import io.heliograph.query.Failures;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pasted text is found in all signals. */
class FindTextTest {

  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final Resource SHOP = ChangeStory.pod("shop", "shop-1");
  private static final List<KeyValue> THROWN =
      List.of(
          Telemetry.text("exception.type", "shop.DatabaseException"),
          Telemetry.text("exception.message", "deadlock in table postings"));

  @TempDir static Path directory;

  private static QueryFixture fixture;

  @BeforeAll
  static void send() {
    fixture = AnalysisFixture.server(directory);
    ScopeSpans.Builder spans = ScopeSpans.newBuilder();
    for (int i = 0; i < 40; i++) {
      spans.addSpans(
          Span.newBuilder()
              .setTraceId(ByteString.fromHex(String.format("%032x", i + 1)))
              .setSpanId(ByteString.fromHex(String.format("%016x", i + 1)))
              .setName("place")
              .setStartTimeUnixNano(START + i)
              .setEndTimeUnixNano(START + i + 10)
              .addAttributes(Telemetry.text("order.id", "ORD-" + i))
              .addAttributes(Telemetry.text("key." + i, "v"))
              .addAttributes(number("account", 1000 + i % 10)));
    }
    spans
        .getSpansBuilder(0)
        .setStatus(
            Status.newBuilder()
                .setCode(Status.StatusCode.STATUS_CODE_ERROR)
                .setMessage("ERROR: could not serialize access"))
        .addEvents(Span.Event.newBuilder().setName("exception").addAllAttributes(THROWN));
    fixture.send(
        io.heliograph.ingestlog.Signal.TRACES,
        "default",
        TracesData.newBuilder()
            .addResourceSpans(ResourceSpans.newBuilder().setResource(SHOP).addScopeSpans(spans))
            .build());
    ScopeLogs.Builder records = ScopeLogs.newBuilder();
    for (int i = 0; i < 3; i++) {
      records.addLogRecords(
          LogRecord.newBuilder()
              .setTimeUnixNano(START + i)
              .setBody(
                  Telemetry.text("", "order ORD-7 refused: account is locked since day " + i)
                      .getValue())
              .addAttributes(Telemetry.text("client.order", "ORD-7")));
    }
    records.getLogRecordsBuilder(0).addAllAttributes(THROWN);
    fixture.send(
        io.heliograph.ingestlog.Signal.LOGS,
        "default",
        LogsData.newBuilder()
            .addResourceLogs(ResourceLogs.newBuilder().setResource(SHOP).addScopeLogs(records))
            .build());
    Metric.Builder metric =
        Metric.newBuilder()
            .setName("queue")
            .setGauge(
                Gauge.newBuilder()
                    .addDataPoints(
                        NumberDataPoint.newBuilder()
                            .setTimeUnixNano(START)
                            .setAsDouble(1)
                            .addAttributes(Telemetry.text("desk", "ORD-7"))));
    fixture.send(
        io.heliograph.ingestlog.Signal.METRICS,
        "default",
        MetricsData.newBuilder()
            .addResourceMetrics(Telemetry.metrics(SHOP, metric.build()))
            .build());
    fixture.tick();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static KeyValue number(String key, long value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setIntValue(value))
        .build();
  }

  private static List<TextPlace> find(String text) {
    FindTextResponse found =
        fixture
            .stub(CorrelationServiceBlockingStub.class, "x-scope-orgid", "default")
            .findText(FindTextRequest.newBuilder().setText(text).build());
    assertThat(found.getStatistics().getComplete()).isTrue();
    return found.getPlacesList();
  }

  @Test
  void orderFromAMail_isFoundInAllSignals() {
    List<TextPlace> places = find(" ORD-7\n");

    assertThat(places)
        .extracting(TextPlace::getSignal, place -> place.getAttribute() + place.getIntrinsic())
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple(Signal.SIGNAL_TRACES, "order.id"),
            org.assertj.core.groups.Tuple.tuple(Signal.SIGNAL_LOGS, "client.order"),
            org.assertj.core.groups.Tuple.tuple(Signal.SIGNAL_LOGS, "body"),
            org.assertj.core.groups.Tuple.tuple(Signal.SIGNAL_METRICS, "desk"));
    TextPlace trace = places.getFirst();
    assertThat(trace.getCount()).isEqualTo(1);
    assertThat(trace.getTraceId()).isEqualTo(String.format("%032x", 8));
    assertThat(trace.getSpanId()).isEqualTo(String.format("%016x", 8));
    assertThat(trace.getFirstUnixNano()).isEqualTo(START + 7);
    assertThat(places.get(1).getCount()).isEqualTo(3);
    assertThat(places.get(1).getLastUnixNano()).isEqualTo(START + 2);
  }

  @Test
  void numberIsFoundWhetherItWasSentAsStringOrNot() {
    assertThat(find("1003"))
        .singleElement()
        .satisfies(place -> {
          assertThat(place.getAttribute()).isEqualTo("account");
          assertThat(place.getCount()).isEqualTo(4);
        });
  }

  @Test
  void lineOfALogFile_isFoundWithoutTheLoggerPrefix() {
    for (String head :
        List.of(
            "",
            "2026-12-22T03:04:05.123Z ERROR ",
            "2026-12-22 03:04:05,123 [main] WARN  c.s.Orders - ",
            "03:04:05 INFO [http-1] shop.Orders: ")) {
      assertThat(find(head + "order ORD-7 refused: account is locked"))
          .as(head)
          .singleElement()
          .satisfies(place -> {
            assertThat(place.getIntrinsic()).isEqualTo("body");
            assertThat(place.getText()).isEqualTo("order ORD-7 refused: account is locked");
            assertThat(place.getCount()).isEqualTo(3);
          });
    }
  }

  @Test
  void absentText_isNotFound() {
    assertThat(find("ORD-99")).isEmpty();
    Failures.rejected(() -> find(" -- "), "text", "letters or digits");
  }

  private static List<String> fields(String text) {
    return find(text).stream()
        .map(place ->
            place.getSignal()
                + " "
                + place.getAttribute()
                + place.getIntrinsic()
                + (place.getPartial() ? " part" : " whole"))
        .toList();
  }

  @Test
  void wordsOfExceptionsAndStatusMessages_areFound() {
    assertThat(fields("databaseexception"))
        .containsExactly("SIGNAL_TRACES exception.type part", "SIGNAL_LOGS exception.type part");
    assertThat(fields("shop.DatabaseException"))
        .containsExactly("SIGNAL_TRACES exception.type whole", "SIGNAL_LOGS exception.type whole");
    assertThat(fields("could not serialize")).containsExactly("SIGNAL_TRACES status_message part");
    assertThat(fields("Caused by: shop.DatabaseException: deadlock in table postings"))
        .containsExactly(
            "SIGNAL_TRACES exception.message part", "SIGNAL_LOGS exception.message part");
  }

  @Test
  void textWithMoreWordsThanAPhraseMayHave_isShortened() {
    assertThat(find("a,".repeat(150))).isEmpty();
  }
}
