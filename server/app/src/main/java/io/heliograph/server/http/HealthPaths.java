package io.heliograph.server.http;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServerListener;
import com.linecorp.armeria.server.ServiceBindingBuilder;
import io.heliograph.gateway.Gateway;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The health checks.
 *
 * <ul>
 *   <li>{@code /livez}: the process responds.
 *   <li>{@code /readyz}: the server accepts and stores data.
 *   <li>{@code /readyz/current}: queries see all but the latest accepted data.
 *   <li>{@code /readyz/queries}: the server is current, or it only lags and so do all replicas.
 * </ul>
 *
 * <p>A failed readiness check returns 503 with one line per failing component. All readiness checks
 * also list notices for operators, whatever their status.
 */
final class HealthPaths {

  private final Readiness readiness;

  HealthPaths(Readiness readiness) {
    this.readiness = readiness;
  }

  void install(ServerBuilder builder, Supplier<ServiceBindingBuilder> routes) {
    // This check asks the file system for its free space. Its thread starts from an urgent event
    // loop, and inherits that priority.
    ExecutorService thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name("readiness").daemon().factory());
    builder.serverListener(ServerListener.builder().whenStopped(_ -> thread.shutdown()).build());
    routes
        .get()
        .path("/readyz")
        .build((_, _) ->
            HttpResponse.of(
                CompletableFuture.supplyAsync(() -> readyz(readiness.errors(), ""), thread)));
    routes.get().path("/livez").build((_, _) -> live());
    routes.get().path("/readyz/current").build((_, _) -> readyz(readiness.currentErrors(), ""));
    routes.get().path("/readyz/queries").build((_, _) -> queries());
  }

  /** Adds the paths at which clients of the compatible APIs expect the checks. */
  void installAliases(Supplier<ServiceBindingBuilder> routes) {
    Gateway.installHealthChecks(routes, (_, _) -> live(), (_, _) -> queries());
  }

  private static HttpResponse live() {
    return text(HttpStatus.OK, "ok\n");
  }

  private HttpResponse queries() {
    String lag = readiness.lag().map(text -> "lagging: " + text + "\n").orElse("");
    return readyz(readiness.queryErrors(), lag);
  }

  /**
   * @param remark follows the first line if the check passes
   */
  private HttpResponse readyz(Map<String, String> errors, String remark) {
    StringBuilder lines = new StringBuilder(errors.isEmpty() ? "ready\n" + remark : "");
    errors.forEach((part, failure) -> lines.append(part).append(": ").append(failure).append('\n'));
    readiness.notices().forEach(notice -> lines.append(notice).append('\n'));
    return text(
        errors.isEmpty() ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE, lines.toString());
  }

  private static HttpResponse text(HttpStatus status, String body) {
    return HttpResponse.of(status, MediaType.PLAIN_TEXT_UTF_8, body);
  }
}
