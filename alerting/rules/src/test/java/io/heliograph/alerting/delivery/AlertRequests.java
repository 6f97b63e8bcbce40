package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A server that records posted requests and returns configured responses. */
public final class AlertRequests implements AutoCloseable {

  public record Request(String path, String authorization, String contentType, String body) {}

  private final HttpServer server;
  private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();

  /** Statuses of the next responses, then 200. A 429 requests a retry after 30 s. */
  private final Deque<Integer> statuses = new ConcurrentLinkedDeque<>();

  public AlertRequests(Integer... statuses) throws IOException {
    this.statuses.addAll(List.of(statuses));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    String authorization = exchange.getRequestHeaders().getFirst("Authorization");
    requests.add(
        new Request(
            exchange.getRequestURI().toString(),
            authorization == null ? "" : authorization,
            String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type")),
            new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
    Integer status = statuses.poll();
    if (status != null && status == 429) {
      exchange.getResponseHeaders().add("Retry-After", "30");
    }
    exchange.sendResponseHeaders(status == null ? 200 : status, -1);
    exchange.close();
  }

  /**
   * @param path may begin with a user and a password
   */
  public URI address(String path) {
    String user = path.contains("@") ? path.substring(0, path.indexOf('@') + 1) : "";
    return URI.create(
        "http://%s127.0.0.1:%d%s"
            .formatted(user, server.getAddress().getPort(), path.substring(user.length())));
  }

  /** The next request. */
  public Request next() throws InterruptedException {
    Request request = requests.poll(30, TimeUnit.SECONDS);
    if (request == null) {
      throw new AssertionError("no request (expected: one within 30 s)");
    }
    return request;
  }

  public int waiting() {
    return requests.size();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
