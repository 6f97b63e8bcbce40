package io.heliograph.gateway.api;

import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.Channel;
import io.heliograph.gateway.bridge.CallBridge;

/**
 * The REST routes, or "short forms": mostly {@code GET} with path and query parameters, for
 * browsers and curl. Each maps to one API method, whose comment in {@code proto/} names the route.
 * Thread-safe.
 */
public final class ApiPaths {

  private final CallBridge bridge;

  public ApiPaths(Channel channel) {
    this.bridge = new CallBridge(channel);
  }

  /** Adds the routes to a server. */
  public void install(ServerBuilder builder) {
    RestRoutes routes = new RestRoutes(builder, bridge);
    TracePaths.addTo(routes);
    DependencyPaths.addTo(routes);
    LogPaths.addTo(routes);
    CorrelationPaths.addTo(routes);
    MetricPaths.addTo(routes);
    HostPaths.addTo(routes);
    AdminPaths.addTo(routes);
    SloPaths.addTo(routes);
    DocumentPaths.addTo(routes);
    DetectionPaths.addTo(routes);
    ErrorPaths.addTo(routes);
    builder
        .route()
        .path(RestRoutes.ROOT + "/documents/{kind}/{name}")
        .build(new DocumentResource(bridge));
    new NoteResource(bridge).install(builder);
    builder.route().path(RestRoutes.ROOT + "/secrets/{name}").build(new SecretResource(bridge));
  }
}
