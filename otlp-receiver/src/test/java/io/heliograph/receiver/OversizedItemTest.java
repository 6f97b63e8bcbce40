package io.heliograph.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An item that the heap could not index and return is rejected, and the others are stored. */
final class OversizedItemTest {

  private static final int BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.itemBytesMax();

  @Test
  void protobuf_rejectsOnlyTheLargeItem() {
    ExportLogsServiceRequest request =
        Requests.largeLogs(BYTES_MAX).toBuilder()
            .addAllResourceLogs(Requests.largeLogs(BYTES_MAX - 1000).getResourceLogsList())
            .build();
    try (OpenReceiver open = OpenReceiver.open()) {
      assertThat(
              LogsServiceGrpc.newBlockingStub(open.channel)
                  .export(request)
                  .getPartialSuccess()
                  .getRejectedLogRecords())
          .isEqualTo(1);
      assertThat(open.log.onlyPayload().length).isBetween(BYTES_MAX - 1000, BYTES_MAX);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /loki/otlp/v1/logs | {"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"LONG"},"flags":1},{"body":{"stringValue":"kept"}}]}]}]}
          /loki/loki/api/v1/push | {"streams":[{"stream":{"app":"a"},"values":[["1","LONG",{"k":"v"}],["2","kept"]]}]}
          /loki/loki/api/v1/push | {"streams":[{"stream":{"app":"a"},"values":[["1","a",{"k":"HALF","l":"HALF"}],["2","kept"]]}]}
          /zipkin/api/v2/spans | [{"traceId":"a","id":"b","tags":{"k":"LONG"}},{"traceId":"a","id":"c","name":"kept"}]
          /zipkin/api/v2/spans | [{"traceId":"a","id":"b","tags":{"k":"HALF","l":"HALF"}},{"traceId":"a","id":"c","name":"kept"}]
          """)
  void json_rejectsOnlyTheLargeItem_beforeItIsCopied(String path, String template)
      throws IOException, InterruptedException {
    String half = "\\\"" + "x".repeat(BYTES_MAX / 2);
    byte[] body = template.replace("LONG", half + half).replace("HALF", half).getBytes(UTF_8);
    try (MountedReceiver receiver = new MountedReceiver(path)) {
      receiver.post(body, "Content-Type", "application/json");

      assertThat(receiver.open.events.take().outcome())
          .isInstanceOfSatisfying(
              IngestOutcome.Accepted.class,
              outcome -> {
                assertThat(outcome.accepted()).isEqualTo(1);
                assertThat(outcome.rejected()).isEqualTo(1);
                assertThat(outcome.message()).contains("too large for the server's heap");
              });
      assertThat(receiver.open.log.frames())
          .extracting(IngestFrame::isValidOtlp)
          .containsOnly(true);
      assertThat(new String(receiver.open.log.onlyPayload(), UTF_8))
          .contains("kept")
          .hasSizeLessThan(200);
    }
  }
}
