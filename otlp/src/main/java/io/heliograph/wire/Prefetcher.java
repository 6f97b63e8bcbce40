package io.heliograph.wire;

import java.nio.ByteBuffer;

/**
 * Loads bytes into the CPU's cache before they are parsed. A parser learns each position from the
 * previous field, so it waits for one cache miss after the other; these loads overlap. Confined to
 * one thread.
 */
public final class Prefetcher {

  private static final int LINE_BYTES = 64;

  /** More would displace the first bytes before they are used. */
  private static final int BYTES_MAX = 256 << 10;

  @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the loads
  private int sum;

  public void load(byte[] array, int offset, int length) {
    int loaded = 0;
    for (int at = offset, end = offset + Math.min(length, BYTES_MAX); at < end; at += LINE_BYTES) {
      loaded += array[at];
    }
    sum += loaded;
  }

  public void load(ByteBuffer buffer, int offset, int length) {
    int loaded = 0;
    for (int at = offset, end = offset + Math.min(length, BYTES_MAX); at < end; at += LINE_BYTES) {
      loaded += buffer.get(at);
    }
    sum += loaded;
  }
}
