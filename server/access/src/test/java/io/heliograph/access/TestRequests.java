package io.heliograph.access;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.RequestHeadersBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Metadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Requests in the notation of HTTP, without a connection. */
public final class TestRequests {
  /** The address of every request's peer. */
  public static final InetSocketAddress PEER =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 50_000);

  /** Trusts {@link #PEER}. */
  public static final TrustedProxies PROXIES = TrustedProxies.of(List.of("127.0.0.1"));

  private TestRequests() {}

  /**
   * @param line such as {@code GET /metrics}; the path is also the route's pattern
   * @param headers such as {@code host: localhost}; empty ones are skipped
   */
  public static RequestHeaders headers(String line, String... headers) {
    String[] parts = line.split(" ");
    RequestHeadersBuilder all =
        RequestHeaders.builder(HttpMethod.valueOf(parts[0]), parts[1])
            .scheme("http")
            .authority("localhost:4319");
    forEach(headers, (name, value) -> all.set(name.equals("host") ? ":authority" : name, value));
    return all.build();
  }

  public static ServiceRequestContext context(String line, String... headers) {
    return ServiceRequestContext.builder(HttpRequest.of(headers(line, headers)))
        .remoteAddress(PEER)
        .build();
  }

  public static Metadata metadata(String... headers) {
    Metadata all = new Metadata();
    forEach(
        headers,
        (name, value) -> all.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    return all;
  }

  private static void forEach(String[] headers, BiConsumer<String, String> action) {
    Stream.of(headers)
        .filter(header -> !header.isEmpty())
        .map(header -> header.split(": ", 2))
        .forEach(header -> action.accept(header[0], header[1]));
  }
}
