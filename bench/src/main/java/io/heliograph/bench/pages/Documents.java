package io.heliograph.bench.pages;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The SLOs and the dashboard that give their pages something to show. */
public final class Documents {

  private static final List<String> SLO_SERVICES = List.of("api-gateway", "web-bff", "portfolio");

  private static final String DASHBOARD =
      """
      {"version": 1, "title": "Trading", "panels": [
        {"title": "Failures", "at": [0, 0, 12, 6], "queries": [
          {"language": "traceql", "text": "{ status = error } | rate() by (resource.service.name)"}]},
        {"title": "Logs", "at": [12, 0, 12, 6], "show": "logs", "queries": [
          {"language": "search", "text": "service:SERVICE"}]}]}
      """;

  private Documents() {}

  /** Creates the documents for otlpload's data, unless an earlier run has. */
  public static void put(ServerUnderTest server) {
    try (HeliographClient client = server.client()) {
      put(client, SLO_SERVICES, "ledger");
    }
  }

  static void put(HeliographClient client, List<String> sloServices, String loggingService) {
    sloServices.forEach(service -> put(client, "slo", service, sloOf(service)));
    put(client, "dashboard", "trading", dashboardOf(loggingService));
  }

  public static String dashboardOf(String service) {
    return DASHBOARD.replace("SERVICE", service);
  }

  public static String sloOf(String service) {
    return """
    {"title": "%1$s", "service": "%1$s", "requests": {}, "targetPercent": 99.9}
    """
        .formatted(service);
  }

  static void put(HeliographClient client, String kind, String name, String json) {
    try {
      var _ =
          client
              .documentService()
              .putDocument(
                  PutDocumentRequest.newBuilder()
                      .setKey(DocumentKey.newBuilder().setKind(kind).setName(name))
                      .setJson(json)
                      .build());
    } catch (StatusRuntimeException e) {
      // A version conflict: the document exists.
      if (e.getStatus().getCode() != Status.Code.ABORTED) {
        throw e;
      }
    }
  }
}
