package io.heliograph.tracestore.read;

/** Receives a trace's spans in parts. May block: the reader waits without holding a lock. */
@FunctionalInterface
public interface TraceParts {

  /**
   * Receives whole {@code ResourceSpans}, each encoded as field 1 of a message such as {@code
   * TracesData}. The concatenated parts form one such message. The array is valid only during the
   * call.
   */
  void part(byte[] source, int offset, int length);
}
