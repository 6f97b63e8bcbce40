package io.heliograph.server.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterators;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.v1.RpcPermission;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.server.ReflectedGrpc;
import io.heliograph.server.TenantQuestions;
import io.heliograph.server.TenantQuestions.Question;
import io.heliograph.storage.UnixNanos;
import io.heliograph.testkit.otlp.OtlpValues;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Queries the routes that read. The native RPCs come from the API's descriptors, so a new one is
 * covered. Their arguments, and the HTTP routes, come from {@code tenant-questions.txt}, which
 * {@code TenantsIT} keeps complete. Confined to one thread.
 */
final class Routes {

  private static final Set<TenantQuestions.Kind> ENDLESS =
      Set.of(TenantQuestions.Kind.TAIL, TenantQuestions.Kind.ENDLESS);
  private static final Set<TenantQuestions.Kind> WITH_DATA =
      Set.of(TenantQuestions.Kind.DATA, TenantQuestions.Kind.SECRET);

  /** These take long to evaluate months step by step, so they get only the hour of one batch. */
  private static final Set<String> STEPWISE =
      Set.of("PreviewSlo", "AnalyzeLatency", "ListClockOffsets");

  private static final Set<String> QUOTING = Set.of("incident", "error-group");

  /** The same for all servers, and costly to fetch. */
  private static @Nullable ReflectedGrpc compatibleApis;

  private final Client client;
  private final TimeRange allTime;
  private final Map<String, String> variables;

  /**
   * @param focus the batch to query where a route needs an ID or a short range
   */
  Routes(Client client, Batch focus, Instant now) {
    this.client = client.in(focus.tenant());
    this.variables = variables(focus);
    this.allTime =
        TimeRange.newBuilder()
            .setStartUnixNano(UnixNanos.of(Contents.EARLIEST))
            .setEndUnixNano(UnixNanos.of(now.plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.DAYS)))
            .build();
  }

  /**
   * The response or error of each route, by its name.
   *
   * @param withGateway false omits the routes that keep no data, and only translate native RPCs
   */
  Map<String, String> query(boolean withGateway) throws Exception {
    Map<String, String> responses = new TreeMap<>();
    for (Map.Entry<String, Callable<String>> route : all(withGateway).entrySet()) {
      responses.put(route.getKey(), route.getValue().call());
    }
    return responses;
  }

  private Map<String, Callable<String>> all(boolean withGateway) throws IOException {
    Map<String, Question> questions = new HashMap<>();
    TenantQuestions.all().forEach(question -> questions.putIfAbsent(question.subject(), question));
    Map<String, Callable<String>> routes = new TreeMap<>();
    for (ApiMethod rpc : ApiServices.methods()) {
      String name = rpc.call().getFullMethodName();
      Question question =
          Objects.requireNonNullElse(
              questions.remove(name), new Question(TenantQuestions.Kind.DATA, name, "{}"));
      if (isRead(rpc) && !ENDLESS.contains(question.kind())) {
        routes.put(name, () -> callNative(rpc, question.with(variables).request()));
      }
    }
    for (Question question : questions.values()) {
      if (withGateway && WITH_DATA.contains(question.kind())) {
        routes.put(question.subject(), () -> callOther(question.with(variables)));
      }
    }
    routes.put(
        "audit log",
        () ->
            client
                .in("_audit")
                .call("LogService/SearchLogs", "range {%s} query: 'begun'", allTime)
                .toString());
    routes.put("documents", this::readDocuments);
    return routes;
  }

  /** All versions of the documents that quote telemetry. */
  private String readDocuments() {
    StringBuilder all = new StringBuilder();
    for (JsonNode info : client.call("DocumentService/ListDocuments", "").findParents("key")) {
      for (int version = info.path("version").asInt();
          version > 0 && QUOTING.contains(info.at("/key/kind").asText());
          version--) {
        all.append(
            client.call(
                "DocumentService/GetDocument",
                "key {kind: %s name: %s} version: %d",
                info.at("/key/kind"),
                info.at("/key/name"),
                version));
      }
    }
    return all.toString();
  }

  private static boolean isRead(ApiMethod rpc) {
    return rpc.permission() == RpcPermission.PERMISSION_READ
        || rpc.definition().getName().matches("(Get|List).*");
  }

  private String callNative(ApiMethod rpc, String json) throws IOException {
    Message.Builder request = rpc.newRequest();
    JsonFormat.parser().merge(json, request);
    FieldDescriptor range = request.getDescriptorForType().findFieldByName("range");
    if (range != null && !STEPWISE.contains(rpc.definition().getName())) {
      request.setField(range, allTime);
    }
    try {
      return client
          .call(rpc, request.build())
          .map(message -> message.toByteString().toString(ISO_8859_1))
          .collect(joining());
    } catch (StatusRuntimeException e) {
      return e.toString();
    }
  }

  private String callOther(Question question) throws Exception {
    return question.isHttp()
        ? client.get(question.request()).body()
        : Iterators.toString(
            compatibleApis(client).call(client.channel(), question.subject(), question.request()));
  }

  private static synchronized ReflectedGrpc compatibleApis(Client client) throws Exception {
    if (compatibleApis == null) {
      compatibleApis = ReflectedGrpc.of(client.channel());
    }
    return compatibleApis;
  }

  private static Map<String, String> variables(Batch focus) {
    Instant from = focus.time().truncatedTo(ChronoUnit.HOURS);
    Instant to = from.plus(Duration.ofHours(1));
    Map<String, String> variables = new HashMap<>();
    Map.of("from", from, "middle", focus.time().plusSeconds(1), "to", to)
        .forEach((name, time) -> {
          variables.put(name + "Iso", time.toString());
          variables.put(name + "Seconds", Long.toString(time.getEpochSecond()));
          variables.put(name + "Millis", Long.toString(time.toEpochMilli()));
          variables.put(name + "Micros", Long.toString(UnixNanos.of(time) / 1_000));
          variables.put(name + "Nanos", Long.toString(UnixNanos.of(time)));
        });
    variables.put(
        "range",
        "{\"startUnixNano\": \"%d\", \"endUnixNano\": \"%d\"}"
            .formatted(UnixNanos.of(from), UnixNanos.of(to)));
    variables.put("trace", OtlpValues.hex(focus.traceId()));
    variables.put("traceBase64", Base64.getEncoder().encodeToString(focus.traceId().toByteArray()));
    variables.put("span", OtlpValues.hex(focus.spanId()));
    variables.put("record", "deleted");
    return variables;
  }
}
