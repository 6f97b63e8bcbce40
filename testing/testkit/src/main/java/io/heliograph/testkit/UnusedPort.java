package io.heliograph.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A loopback port that refuses connections and that the operating system does not assign to another
 * socket until this object is closed. A server that sets {@code SO_REUSEADDR}, as Java and Go do,
 * can listen on it.
 *
 * <p>A connection that outlives its listener keeps the port bound.
 */
public final class UnusedPort implements AutoCloseable {

  private final Socket client;
  private final Socket accepted;

  private UnusedPort(Socket client, Socket accepted) {
    this.client = client;
    this.accepted = accepted;
  }

  public static UnusedPort reserve() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
      return new UnusedPort(client, listener.accept());
    }
  }

  public int number() {
    return accepted.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    try (accepted) {
      client.close();
    }
  }
}
