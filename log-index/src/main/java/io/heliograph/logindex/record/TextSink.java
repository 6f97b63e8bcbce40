package io.heliograph.logindex.record;

/** Receives UTF-8 strings, or encoded messages that contain strings. */
@FunctionalInterface
public interface TextSink {

  /** The array is valid only during the call. */
  void text(byte[] utf8, int offset, int length);
}
