package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpServer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DetectionServiceGrpc.DetectionServiceBlockingStub;
import io.heliograph.api.v1.GetDetectionHealthRequest;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetExpectationRequest;
import io.heliograph.api.v1.GetExpectationResponse;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.LabelIncidentRequest;
import io.heliograph.api.v1.LabelRootCauseRequest;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.TimeRange;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests anomaly detection from span ingestion to an incident that users can label. */
@Timeout(240)
class DetectionIT {

  private static final long SECOND = 1_000_000_000;
  private static final int SPANS_PER_SECOND = 2;
  private static final int HISTORY_SECONDS = 25 * 3_600;
  private static final int FAULT_SECONDS = 120;

  @TempDir Path directory;

  private final CompletableFuture<Notification> notification = new CompletableFuture<>();
  private long spans;

  /** The annotations that a webhook received, and the incident that the API listed then. */
  private record Notification(Struct annotations, Incident listed) {
    String annotation(String name) {
      return annotations.getFieldsOrThrow(name).getStringValue();
    }
  }

  /** Spans of one operation, of which a part fails. */
  private ExportTraceServiceRequest request(long fromUnixSeconds, int seconds, double failing) {
    SplittableRandom random = new SplittableRandom(fromUnixSeconds);
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    for (int i = 0; i < seconds * SPANS_PER_SECOND; i++) {
      long end = fromUnixSeconds * SECOND + i * SECOND / SPANS_PER_SECOND;
      Span.Builder span =
          Span.newBuilder()
              .setTraceId(id(16, ++spans))
              .setSpanId(id(8, spans))
              .setName("Post")
              .setKind(Span.SpanKind.SPAN_KIND_SERVER)
              .setStartTimeUnixNano(end - 8_000_000 - random.nextInt(4_000_000))
              .setEndTimeUnixNano(end);
      if (random.nextDouble() < failing) {
        span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
      }
      scope.addSpans(span);
    }
    KeyValue service =
        KeyValue.newBuilder()
            .setKey("service.name")
            .setValue(AnyValue.newBuilder().setStringValue("ledger"))
            .build();
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder()
                .setResource(Resource.newBuilder().addAttributes(service))
                .addScopeSpans(scope))
        .build();
  }

  private static ByteString id(int bytes, long number) {
    return ByteString.copyFrom(ByteBuffer.allocate(bytes).putLong(bytes - 8, number).array());
  }

  @Test
  void failingOperation_isAnIncident_thatUsersLabel() throws Exception {
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    Map<String, String> settings =
        Map.of(
            "alerts.webhooks",
            "http://127.0.0.1:" + webhook.getAddress().getPort() + "/",
            // Longer than the test, so that the analysis is in time on any machine.
            "alerts.root-cause-timeout",
            "10m");
    try (HeliographServer server = RunningServer.start(directory, settings);
        ServerClient sender = ServerClient.of(server)) {
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.queryPort()).usePlaintext().build();
      try {
        recordFirstNotification(webhook, detection(channel));
        findAndLabel(sender, detection(channel));
      } finally {
        channel.shutdownNow();
      }
    } finally {
      webhook.stop(0);
    }
  }

  /** Lists the incident at once, because its figures change while it is open. */
  private void recordFirstNotification(HttpServer webhook, DetectionServiceBlockingStub client) {
    webhook.createContext(
        "/",
        exchange -> {
          Incident listed =
              client.listIncidents(ListIncidentsRequest.getDefaultInstance()).getIncidents(0);
          Struct.Builder message = Struct.newBuilder();
          JsonFormat.parser()
              .merge(new String(exchange.getRequestBody().readAllBytes(), UTF_8), message);
          notification.complete(
              new Notification(
                  message.getFieldsOrThrow("commonAnnotations").getStructValue(), listed));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
  }

  private void checkNotification() throws Exception {
    Notification first = notification.get(60, TimeUnit.SECONDS);
    Incident listed = first.listed();

    assertThat(first.annotation("summary"))
        .isEqualTo(listed.getTitle())
        .matches("ledger: \\d+ % errors in Post");
    assertThat(first.annotation("root_cause"))
        .startsWith("The likely root cause is ledger: \"Post\" fails")
        .isEqualTo("%s (%s).", listed.getCause(), CauseSentence.inUtc(listed.getCauseRange()));
    assertThat(first.annotation("description")).isEqualTo(listed.getSummary());
  }

  private static DetectionServiceBlockingStub detection(ManagedChannel channel) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("x-heliograph-principal", Metadata.ASCII_STRING_MARSHALLER), "ann");
    return DetectionServiceGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private void findAndLabel(ServerClient sender, DetectionServiceBlockingStub client)
      throws Exception {
    long fault = Instant.now().getEpochSecond() - FAULT_SECONDS;
    for (long at = fault - HISTORY_SECONDS; at < fault; at += 3_600) {
      sender.send(request(at, (int) Math.min(3_600, fault - at), 0.01));
    }
    sender.send(request(fault, FAULT_SECONDS, 0.5));

    ListIncidentsRequest open = ListIncidentsRequest.newBuilder().setOpen(true).build();
    await()
        .atMost(Duration.ofSeconds(90))
        .until(() -> client.listIncidents(open).getIncidentsCount() > 0);

    List<Incident> incidents = client.listIncidents(open).getIncidentsList();
    assertThat(incidents).hasSize(1);
    Incident incident = incidents.getFirst();
    assertThat(incident.getSummary()).startsWith("ledger: errors of Post ");
    assertThat(incident.getFindings(0).getSignal())
        .isEqualTo(DetectedSignal.DETECTED_SIGNAL_ERRORS);
    assertThat(incident.getOpenedUnixNano() / SECOND).isBetween(fault, fault + 60);
    checkNotification();
    confirmRootCause(client, incident.getId());

    assertThat(
            client
                .labelIncident(
                    LabelIncidentRequest.newBuilder()
                        .setId(incident.getId())
                        .setVerdict(Verdict.VERDICT_PROBLEM)
                        .build())
                .getIncident()
                .getLabel()
                .getPrincipal())
        .isEqualTo("ann");
    assertThat(
            client
                .getIncident(GetIncidentRequest.newBuilder().setId(incident.getId()).build())
                .getEventsList()
                .getLast()
                .getText())
        .isEqualTo("labelled as problem");

    GetDetectionHealthResponse health =
        client.getDetectionHealth(GetDetectionHealthRequest.getDefaultInstance());
    assertThat(health.getServices(0).getService()).isEqualTo("ledger");
    assertThat(health.getServices(0).getConfirmedCount()).isEqualTo(1);
    assertThat(expectation(client, fault).getErrors().getHighList().getFirst())
        .isBetween(0.001, 0.2);
  }

  private static void confirmRootCause(DetectionServiceBlockingStub client, String id) {
    GetIncidentRequest request = GetIncidentRequest.newBuilder().setId(id).build();
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() ->
            assertThat(client.getIncident(request).getIncident().getRootCause().getSummary())
                .startsWith("The likely root cause is ledger: \"Post\" fails"));

    var _ =
        client.labelRootCause(
            LabelRootCauseRequest.newBuilder().setId(id).setService("ledger").build());

    assertThat(
            client
                .getDetectionHealth(GetDetectionHealthRequest.getDefaultInstance())
                .getRootCauseAccuracy()
                .getFirstCount())
        .isEqualTo(1);
  }

  /** Of the minutes before a fault. */
  private static GetExpectationResponse expectation(
      DetectionServiceBlockingStub client, long fault) {
    return client.getExpectation(
        GetExpectationRequest.newBuilder()
            .setService("ledger")
            .setOperation("Post")
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano((fault - 600) * SECOND)
                    .setEndUnixNano(fault * SECOND))
            .setStepNanos(60 * SECOND)
            .build());
  }
}
