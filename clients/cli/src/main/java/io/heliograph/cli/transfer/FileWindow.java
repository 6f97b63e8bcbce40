package io.heliograph.cli.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads a stream with any lookahead, and knows its place. Confined to one thread. */
final class FileWindow {

  final InputStream in;
  private byte[] buffer = new byte[1 << 16];
  private int start;
  private int end;
  private boolean isAtEnd;
  private long offset;
  private long line = 1;

  /** Why the stream ended early, as a cut compressed file does; else empty. */
  String failure = "";

  FileWindow(InputStream in) {
    this.in = in;
  }

  /** The byte at a distance from the current one; -1 after the end. */
  int at(int distance) {
    while (distance >= end - start && !isAtEnd) {
      if (end == buffer.length) {
        buffer = Arrays.copyOfRange(buffer, start, end + Math.max(1 << 16, (end - start) / 2));
        end -= start;
        start = 0;
      }
      try {
        int count = in.read(buffer, end, buffer.length - end);
        isAtEnd = count < 0;
        end += Math.max(0, count);
      } catch (IOException e) {
        failure = e.toString();
        isAtEnd = true;
      }
    }
    return distance < end - start ? buffer[start + distance] & 0xff : -1;
  }

  /** The bytes in a range of distances; fewer at the end. */
  byte[] copy(int from, int to) {
    int last = at(to - 1) < 0 ? end : start + to;
    return Arrays.copyOfRange(buffer, Math.min(start + from, last), last);
  }

  void advance(int count) {
    for (int i = 0; i < count; i++) {
      line += buffer[start++] == '\n' ? 1 : 0;
    }
    offset += count;
  }

  String place(boolean isText) {
    return isText ? "line " + line : "byte " + offset;
  }
}
