package io.heliograph.objectstore.s3;

import static io.heliograph.objectstore.s3.ScriptedServer.answer;
import static io.heliograph.objectstore.s3.ScriptedServer.error;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A script that stores text objects, and knows one header that makes a write create-only. */
final class MockBucket implements HttpHandler {

  private final String conditionName;
  private final String conditionValue;
  private final Map<String, String> objects = new ConcurrentHashMap<>();

  MockBucket(String conditionName, String conditionValue) {
    this.conditionName = conditionName;
    this.conditionValue = conditionValue;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String object = objects.get(path);
    if (exchange.getRequestMethod().equals("PUT")) {
      answer(exchange, store(exchange) ? 200 : 412, "");
    } else if (object == null) {
      error(404, "NoSuchKey", "no such key").handle(exchange);
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      objects.remove(path);
      answer(exchange, 204, "");
    } else {
      answer(exchange, 200, object);
    }
  }

  /** Applies a write without responding; false if its condition fails. */
  boolean store(HttpExchange write) throws IOException {
    String path = write.getRequestURI().getPath();
    String body = new String(write.getRequestBody().readAllBytes(), UTF_8);
    if (conditionValue.equals(write.getRequestHeaders().getFirst(conditionName))) {
      return objects.putIfAbsent(path, body) == null;
    }
    objects.put(path, body);
    return true;
  }

  Set<String> paths() {
    return objects.keySet();
  }
}
