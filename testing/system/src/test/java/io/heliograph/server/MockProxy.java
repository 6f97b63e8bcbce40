package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/**
 * An HTTP proxy that requires a login, and also plays every destination, so it opens no connection.
 * A destination responds with the status in its path, such as {@code /401}, or else with 403.
 * Thread-safe.
 */
final class MockProxy implements AutoCloseable {

  private static final String LOGIN =
      "Basic " + Base64.getEncoder().encodeToString("ann:SECRET/1".getBytes(UTF_8));

  /** The method and target of each accepted request, also of those inside tunnels. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
  private final SSLContext tls;

  MockProxy(SSLContext tls) throws IOException {
    this.tls = tls;
    Thread.ofVirtual().start(this::accept);
  }

  String url() {
    return "ann:SECRET%2F1@127.0.0.1:" + listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> serve(client, false));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket client, boolean isTunnel) {
    try (client) {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      String request = String.valueOf(in.readLine()).replaceFirst(" HTTP/.*", "");
      Map<String, String> headers = new HashMap<>();
      for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
        String[] field = line.split(": *", 2);
        headers.put(field[0].toLowerCase(Locale.ROOT), field[1]);
      }
      var _ = in.skip(Long.parseLong(headers.getOrDefault("content-length", "0")));
      String login = headers.get("proxy-authorization");
      if (!isTunnel && !LOGIN.equals(login)) {
        respond(client, "407", "Proxy-Authenticate: Basic realm=\"test\"\r\n");
        return;
      }
      requests.add(isTunnel && login != null ? "LEAKED LOGIN" : request);
      if (request.startsWith("CONNECT ") && !request.contains("blocked.test")) {
        client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
        serve(tls.getSocketFactory().createSocket(client, null, true), true);
      } else {
        respond(client, request.matches(".*/\\d{3}") ? request.replaceAll(".*/", "") : "403", "");
      }
    } catch (IOException e) {
      // The client gave up, for example because it does not trust the certificate.
    }
  }

  private static void respond(Socket client, String status, String headers) throws IOException {
    String head =
        "HTTP/1.1 "
            + status
            + " X\r\n"
            + headers
            + "Content-Length: 0\r\nConnection: close\r\n\r\n";
    client.getOutputStream().write(head.getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
