package io.heliograph.bench.process;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits until a process responds on a port. */
public final class Ports {

  private static final long POLL_MILLIS = 2;
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private static final long SLOW_POLL_MILLIS = 100;
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(30);

  private Ports() {}

  /** Waits until {@code GET path} returns status 200. */
  public static void awaitOk(MeasuredProcess process, int port, String path)
      throws IOException, InterruptedException {
    await(process, port, path, POLL_MILLIS, START_TIMEOUT);
  }

  /**
   * Waits until a server is ready for queries. It polls slowly, because the server's CPU time is
   * being measured.
   */
  public static void awaitCaughtUp(MeasuredProcess process, int port)
      throws IOException, InterruptedException {
    await(process, port, "/readyz/queries", SLOW_POLL_MILLIS, CATCH_UP_TIMEOUT);
  }

  private static void await(
      MeasuredProcess process, int port, String path, long pollMillis, Duration timeout)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    while (!isOk(port, path)) {
      process.requireAlive();
      if (System.nanoTime() - startNanos > timeout.toNanos()) {
        throw new IOException("the process did not respond within " + timeout.toSeconds() + " s");
      }
      TimeUnit.MILLISECONDS.sleep(pollMillis);
    }
  }

  private static boolean isOk(int port, String path) {
    try (Socket socket = new Socket()) {
      socket.connect(address(port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      OutputStream out = socket.getOutputStream();
      String request = "GET " + path + " HTTP/1.0\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      out.write(request.getBytes(StandardCharsets.US_ASCII));
      out.flush();
      byte[] response = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
      return new String(response, StandardCharsets.US_ASCII).endsWith(" 200");
    } catch (IOException e) {
      return false;
    }
  }

  private static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }
}
