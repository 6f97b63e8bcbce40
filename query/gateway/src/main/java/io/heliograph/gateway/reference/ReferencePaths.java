package io.heliograph.gateway.reference;

import com.google.common.base.Suppliers;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.Parameters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves the OpenAPI document and the reference page. */
public final class ReferencePaths {

  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

  private ReferencePaths() {}

  /**
   * Adds the routes to a server. Nothing is read or generated until a route is requested.
   *
   * @param basePath the path of external-url, without a trailing slash; empty for none
   */
  public static void install(ServerBuilder builder, String basePath) {
    builder.service(
        ApiDefinition.ROOT + "/openapi.json",
        generatedOnce(
            MediaType.JSON_UTF_8, () -> OpenApiDocument.write(ApiDefinition.load(), basePath)));
    builder.service(
        ApiDefinition.ROOT + "/reference",
        generatedOnce(
            MediaType.HTML_UTF_8, () -> ReferencePage.write(ApiDefinition.load(), basePath)));
  }

  private static HttpService generatedOnce(MediaType type, Supplier<String> generator) {
    Supplier<HttpData> body = Suppliers.memoize(() -> HttpData.ofUtf8(generator.get()));
    return (context, request) -> {
      if (request.method() != HttpMethod.GET) {
        return GrpcErrors.methodNotAllowed(HttpMethod.GET);
      }
      return GrpcErrors.checked(() -> {
        Parameters.rejectUnknown(context.queryParams(), List.of());
        return HttpResponse.of(
            CompletableFuture.supplyAsync(
                () -> response(type, body.get()), context.blockingTaskExecutor()));
      });
    };
  }

  private static HttpResponse response(MediaType type, HttpData body) {
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.OK)
            .contentType(type)
            .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY)
            .build(),
        body);
  }
}
