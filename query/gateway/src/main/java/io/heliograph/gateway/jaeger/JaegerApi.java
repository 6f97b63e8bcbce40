package io.heliograph.gateway.jaeger;

import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.heliograph.gateway.bridge.HiddenWarnings;
import io.heliograph.gateway.bridge.ResponseCompression;
import io.heliograph.gateway.jaeger.rpc.ApiV3Paths;
import io.heliograph.gateway.jaeger.rpc.JaegerServices;
import io.heliograph.gateway.jaeger.ui.JaegerMetricPaths;
import io.heliograph.gateway.jaeger.ui.UiPaths;
import java.time.InstantSource;
import java.util.List;

/**
 * Jaeger's query APIs and its remote storage API. HTTP routes are under {@code /jaeger}, which
 * clients use as Jaeger's base URL. The gRPC services have Jaeger's names. Thread-safe.
 */
public final class JaegerApi {

  private final Channel channel;
  private final InstantSource clock;

  /**
   * @param channel the channel to the gRPC API, preferably in process
   * @param clock provides the current time for default ranges
   */
  public JaegerApi(Channel channel, InstantSource clock) {
    this.channel = channel;
    this.clock = clock;
  }

  /** Adds the routes to a server. */
  public void install(ServerBuilder builder) {
    // Jaeger UI runs in a browser.
    HiddenWarnings.declare(
        builder,
        "Grafana|Mozilla/",
        "/jaeger/api",
        "/(v3/)?(traces|trace-summaries|dependencies|metrics/\\w+)");
    new ApiV3Paths(channel).install(builder);
    new UiPaths(channel, clock).install(builder);
    new JaegerMetricPaths(channel, clock).install(builder);
    builder.decoratorUnder("/jaeger", ResponseCompression::ofText);
  }

  /** The services for an Armeria server. */
  public List<BindableService> grpcServices() {
    return new JaegerServices(channel).all();
  }
}
