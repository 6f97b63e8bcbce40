package io.heliograph.server.http;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.netty.channel.ChannelPipeline;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The path of external-url. The query port serves every route both with and without it, so a proxy
 * may strip it or keep it, and clients may bypass the proxy. Redirects include it. Thread-safe.
 */
final class BasePath {

  private static final Logger log = LoggerFactory.getLogger(BasePath.class);

  private final String path;

  /** Whether routes begin with the path themselves, as with /loki. Set before the port opens. */
  private volatile boolean isAmbiguous;

  /**
   * @param path the base path without a trailing slash; empty for none
   */
  BasePath(String path) {
    this.path = path;
  }

  /** Call this after TLS is configured. Without a path it adds nothing. */
  void install(ServerBuilder builder) {
    if (!path.isEmpty()) {
      builder
          .childChannelPipelineCustomizer(this::customize)
          .decorator((route, context, request) ->
              route.serve(context, request).mapHeaders(this::withPathInLocation));
    }
  }

  /** Keeps the server's own routes reachable if the path is the beginning of one. */
  void checkRoutes(Server server) {
    isAmbiguous =
        !path.isEmpty()
            && server.serviceConfigs().stream()
                .anyMatch(service -> service.route().patternString().startsWith(path + "/"));
    if (isAmbiguous) {
      log.warn(
          "external-url: the server has routes of its own below {}, so the proxy must strip that"
              + " path from requests",
          path);
    }
  }

  private void customize(ChannelPipeline pipeline) {
    if (!isAmbiguous) {
      RequestTargets.rewrite(pipeline, this::strip);
    }
  }

  /** The bare path is kept: it is either a route such as /metrics, or serves the UI anyway. */
  private String strip(String target) {
    return target.startsWith(path + "/") ? target.substring(path.length()) : target;
  }

  private ResponseHeaders withPathInLocation(ResponseHeaders headers) {
    String location = headers.get(HttpHeaderNames.LOCATION, "");
    return location.startsWith("/")
        ? headers.toBuilder().set(HttpHeaderNames.LOCATION, path + location).build()
        : headers;
  }

  /** Points the root-relative scripts, styles and icons of an HTML page below the path. */
  String rebase(String html) {
    return html.replace(" src=\"/", " src=\"" + path + "/")
        .replace(" href=\"/", " href=\"" + path + "/");
  }
}
