package io.heliograph.kafkabrokers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports of the loopback address for a program that must be told its port before it listens, or that
 * is started again on it. A port that the system has chosen would not do: while nothing listens
 * there, the system gives it to any other socket. Thread-safe.
 */
public final class ReservedPorts {

  /** Linux chooses from 32768 on, macOS and Windows from 49152. */
  private static final int FIRST = 20_000;

  private static final int COUNT = 10_000;

  /** The UDP port of the same number tells all processes that one is reserved. */
  private static final List<DatagramSocket> CLAIMS = new ArrayList<>();

  private ReservedPorts() {}

  /** A free TCP port that no other caller in any process gets, until this process ends. */
  public static synchronized int next() {
    int start = ThreadLocalRandom.current().nextInt(COUNT);
    for (int i = 0; i < COUNT; i++) {
      int port = FIRST + (start + i) % COUNT;
      if (tryReserve(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "ports from %d to %d: all taken (expected: a free one)"
            .formatted(FIRST, FIRST + COUNT - 1));
  }

  private static boolean tryReserve(int port) {
    InetAddress host = InetAddress.getLoopbackAddress();
    try {
      // First the claim: the trial below would be in the way of one who has it.
      CLAIMS.add(new DatagramSocket(port, host));
      new ServerSocket(port, 1, host).close();
      return true;
    } catch (BindException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
