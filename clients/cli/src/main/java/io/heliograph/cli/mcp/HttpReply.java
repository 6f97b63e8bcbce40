package io.heliograph.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.heliograph.cli.tool.Toolbox;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The HTTP response to one message: JSON, or an event stream if a tool call is slow. A client
 * cancels by disconnecting, which the JDK's HTTP server notices only on a write. The stream
 * therefore sends comment lines until the reply is ready. Confined to the request's thread.
 */
final class HttpReply {

  private static final long COMMENT_MILLIS = 250;
  private static final String EVENT_STREAM = "text/event-stream";

  private final HttpExchange exchange;
  private final InFlightRequests inFlight = new InFlightRequests();
  private volatile boolean hasToolStarted;
  private boolean isStream;

  HttpReply(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Returns the message's sender, whose calls use the given tools. */
  McpDispatcher.Caller caller(Toolbox tools) {
    Supplier<Toolbox> begin =
        () -> {
          hasToolStarted = true;
          return tools;
        };
    return new McpDispatcher.Caller(
        begin, inFlight, Optional.of(new MirroredHeaders(this::header)));
  }

  private List<String> header(String name) {
    return exchange.getRequestHeaders().getOrDefault(name, List.of());
  }

  /** Waits for the reply and sends it; work still running afterwards is cancelled. */
  void send(Future<Optional<Reply>> work) throws IOException {
    try {
      Optional<Reply> reply = await(work);
      if (reply.isEmpty()) {
        if (!isStream) {
          exchange.sendResponseHeaders(202, -1);
        }
      } else if (isStream) {
        write("event: message\ndata: " + reply.get().json() + "\n\n");
      } else {
        exchange.getResponseHeaders().set("content-type", "application/json");
        send(exchange, reply.get().status(), reply.get().json());
      }
    } finally {
      inFlight.cancelAll();
    }
  }

  private Optional<Reply> await(Future<Optional<Reply>> work) throws IOException {
    while (true) {
      try {
        return work.get(COMMENT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        comment();
      } catch (ExecutionException e) {
        throw new IllegalStateException("no response was produced for a request", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("stopped");
      }
    }
  }

  /**
   * Sends a keep-alive comment, but only after a tool call has started. Until then the request may
   * still be rejected with an HTTP status.
   */
  private void comment() throws IOException {
    if (!hasToolStarted
        || header("accept").stream().noneMatch(types -> types.contains(EVENT_STREAM))) {
      return;
    }
    if (!isStream) {
      isStream = true;
      exchange.getResponseHeaders().set("content-type", EVENT_STREAM);
      exchange.getResponseHeaders().set("x-accel-buffering", "no");
      exchange.sendResponseHeaders(Reply.OK, 0);
    }
    write(":\n\n");
  }

  private void write(String text) throws IOException {
    exchange.getResponseBody().write(text.getBytes(UTF_8));
    exchange.getResponseBody().flush();
  }

  static void send(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
