package io.heliograph.receiver;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.rpc.RetryInfo;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.MediaType;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import io.heliograph.ingestlog.AppendResult;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests OTLP mounted on another server: over gRPC, and at the compatibility paths. */
@Timeout(60)
final class MountedOtlpTest {

  private static final ExportTraceServiceRequest LARGEST = Requests.traces(200);

  private final MountedReceiver mounted =
      new MountedReceiver(
          "/loki/otlp/v1/logs", OpenReceiver.open(LARGEST.getSerializedSize(), 1 << 20));
  private final RecordingLog log = mounted.open.log;
  private final ManagedChannel channel =
      NettyChannelBuilder.forAddress("127.0.0.1", mounted.port()).usePlaintext().build();
  private final TraceServiceGrpc.TraceServiceBlockingStub traces =
      TraceServiceGrpc.newBlockingStub(channel);

  @AfterEach
  void close() {
    channel.shutdownNow();
    mounted.close();
  }

  @Test
  void eachSignal_reachesTheLog_forItsTenant() {
    Metadata tenant = new Metadata();
    tenant.put(Metadata.Key.of("x-scope-orgid", Metadata.ASCII_STRING_MARSHALLER), "blue");

    var partial =
        traces
            .withCompression("gzip")
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(tenant))
            .export(Requests.tracesWithBadSpan(2));
    var _ = LogsServiceGrpc.newBlockingStub(channel).export(Requests.logs());
    var _ = MetricsServiceGrpc.newBlockingStub(channel).export(Requests.metrics());
    var _ = mounted.post(Requests.logs().toByteArray(), "content-type", "application/x-protobuf");

    assertThat(partial.getPartialSuccess().getRejectedSpans()).isEqualTo(1);
    assertThat(log.frames())
        .extracting(frame -> frame.kind() + " " + frame.tenant())
        .containsExactly("TRACES blue", "LOGS default", "METRICS default", "LOGS default");
  }

  @Test
  void limit_isThatOfTheMessage_afterDecompression() {
    var _ = traces.export(LARGEST);

    for (String compression : List.of("identity", "gzip")) {
      assertThatThrownBy(() -> traces.withCompression(compression).export(Requests.traces(201)))
          .hasMessageStartingWith("RESOURCE_EXHAUSTED");
    }
    assertThat(log.onlyPayload()).isEqualTo(LARGEST.toByteArray());
  }

  @Test
  void response_waitsForTheLog_andReportsItsRejection() throws Exception {
    log.holdBack();
    var answer = TraceServiceGrpc.newFutureStub(channel).export(Requests.traces(1));
    log.awaitHeldBack();
    assertThat(answer.isDone()).isFalse();
    log.release();
    assertThat(answer.get().hasPartialSuccess()).isFalse();

    log.reject(new AppendResult.Rejected(AppendResult.Reason.NO_SPACE, Duration.ofSeconds(7)));
    assertThatThrownBy(() -> traces.export(Requests.traces(1)))
        .hasMessageStartingWith("UNAVAILABLE")
        .matches(
            e -> requireNonNull(StatusProto.fromThrowable(e)).getDetails(0).is(RetryInfo.class));
  }

  @Test
  @Tag("slow")
  void bodyThatIsNotOneMessage_isInvalidArgument() {
    WebClient client = WebClient.of("h2c://127.0.0.1:" + mounted.port());
    for (String body :
        List.of("", "00", "0000000005ff", "000000000000", "0100000000", "0000000001ff")) {
      String status =
          client
              .prepare()
              .post("/" + TraceServiceGrpc.getExportMethod().getFullMethodName())
              .content(MediaType.parse("application/grpc"), HexFormat.of().parseHex(body))
              .execute()
              .aggregate()
              .join()
              .headers()
              .get("grpc-status");
      assertThat(status).as(body).isEqualTo("3");
    }
    assertThat(log.frames()).isEmpty();
  }
}
