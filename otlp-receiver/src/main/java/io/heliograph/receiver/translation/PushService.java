package io.heliograph.receiver.translation;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.receiver.http.HttpExport;
import io.heliograph.receiver.http.IngestExchange;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.Tenants;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The HTTP endpoint of a push protocol. Acknowledges a request once it is durable. Thread-safe. */
public final class PushService implements HttpService {

  private final PushProtocol protocol;
  private final Ingestion ingestion;
  private final Executor workers;

  /**
   * @param workers the threads that run decompression, translation and validation
   */
  public PushService(PushProtocol protocol, Ingestion ingestion, Executor workers) {
    this.protocol = protocol;
    this.ingestion = ingestion;
    this.workers = workers;
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    RequestHeaders headers = request.headers();
    Optional<String> tenantHeader = Optional.ofNullable(headers.get(Tenants.HEADER));
    Optional<String> tenant = Tenants.ofHeader(tenantHeader);
    if (tenant.isEmpty()) {
      return reject(
          request, HttpStatus.BAD_REQUEST, Tenants.describeInvalid(tenantHeader.orElse("")));
    }
    HttpExport export;
    try {
      export = protocol.export(headers, tenant.get());
    } catch (UnsupportedContentException e) {
      return reject(request, HttpStatus.UNSUPPORTED_MEDIA_TYPE, String.valueOf(e.getMessage()));
    }
    return new IngestExchange(context, request, tenant.get(), export, ingestion, workers).start();
  }

  private static HttpResponse reject(HttpRequest request, HttpStatus status, String message) {
    request.abort();
    return TextResponses.error(status, message);
  }
}
