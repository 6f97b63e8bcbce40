package io.heliograph.cli.mcp;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.cli.tool.Toolbox;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The MCP Streamable HTTP transport: {@code POST /mcp} on the loopback address. Thread-safe. */
final class HttpTransport implements AutoCloseable {

  private static final String PATH = "/mcp";
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private static final String ALLOWED_HEADERS =
      "authorization, content-type, mcp-protocol-version, mcp-method, mcp-name";
  private static final Pattern LOCAL_ORIGIN =
      Pattern.compile("https?://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

  /** IP addresses, and names that are not in public DNS, such as {@code host.docker.internal}. */
  private static final Pattern LOCAL_HOST =
      Pattern.compile(
          "(?i)([\\d.]+|\\[[\\da-f:.]+]|[\\w-]+|[\\w.-]+\\.(localhost|internal))(:\\d{1,5})?");

  private final McpDispatcher dispatcher;
  private final Callers callers;
  private final HttpServer server;
  private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();

  private HttpTransport(McpDispatcher dispatcher, Callers callers, HttpServer server) {
    this.callers = callers;
    this.dispatcher = dispatcher;
    this.server = server;
  }

  /**
   * @param port the port, or 0 for any free port
   */
  static HttpTransport open(McpDispatcher dispatcher, Callers callers, int port)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    HttpTransport transport = new HttpTransport(dispatcher, callers, server);
    server.createContext(PATH, transport::handle);
    server.setExecutor(transport.calls);
    server.start();
    return transport;
  }

  /** Returns the endpoint's URL. */
  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + PATH;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      // Prevent other websites from reading this machine's telemetry through a browser.
      String origin = exchange.getRequestHeaders().getFirst("origin");
      if (origin != null && !LOCAL_ORIGIN.matcher(origin).matches()) {
        HttpReply.send(exchange, 403, "origin not allowed: only local origins are accepted");
        return;
      }
      String host = exchange.getRequestHeaders().getFirst("host");
      if (host != null && !LOCAL_HOST.matcher(host).matches()) {
        HttpReply.send(exchange, 403, "host not allowed (expected: localhost or an IP address)");
        return;
      }
      Headers headers = exchange.getResponseHeaders();
      if (origin != null) {
        headers.set("access-control-allow-origin", origin);
        headers.set("access-control-expose-headers", "www-authenticate");
        headers.set("vary", "origin");
      }
      switch (exchange.getRequestMethod()) {
        case "POST" -> authenticate(exchange);
        // A CORS preflight request, which carries no credential.
        case "OPTIONS" -> {
          headers.set("access-control-allow-methods", "POST");
          headers.set("access-control-allow-headers", ALLOWED_HEADERS);
          exchange.sendResponseHeaders(204, -1);
        }
        default -> {
          headers.set("allow", "POST, OPTIONS");
          HttpReply.send(
              exchange, 405, "method: " + exchange.getRequestMethod() + " (expected: POST)");
        }
      }
    }
  }

  private void authenticate(HttpExchange exchange) throws IOException {
    String authorization = exchange.getRequestHeaders().getFirst("authorization");
    Optional<Toolbox> tools = callers.toolsOf(authorization == null ? "" : authorization);
    if (tools.isPresent()) {
      respond(exchange, tools.get());
      return;
    }
    // RFC 6750 includes an error code only if the request has a credential.
    String error = authorization == null ? "" : ", error=\"invalid_token\"";
    exchange.getResponseHeaders().set("www-authenticate", "Bearer realm=\"heliograph\"" + error);
    HttpReply.send(
        exchange,
        401,
        "authorization: "
            + (authorization == null ? "missing" : "rejected")
            + " (expected: Bearer and a Heliograph token)");
  }

  private void respond(HttpExchange exchange, Toolbox tools) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(MAX_MESSAGE_BYTES + 1);
    if (body.length > MAX_MESSAGE_BYTES) {
      HttpReply.send(
          exchange, 413, "message: too long (expected: at most " + MAX_MESSAGE_BYTES + " bytes)");
      return;
    }
    HttpReply reply = new HttpReply(exchange);
    Supplier<Optional<Reply>> work =
        dispatcher.take(new String(body, StandardCharsets.UTF_8), reply.caller(tools));
    reply.send(calls.submit(work::get));
  }

  @Override
  public void close() {
    server.stop(0);
    calls.close();
  }
}
