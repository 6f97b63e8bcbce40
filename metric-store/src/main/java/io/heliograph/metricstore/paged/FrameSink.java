package io.heliograph.metricstore.paged;

/** Stores frames for a {@link FrameSource}. */
@FunctionalInterface
public interface FrameSink {

  /** Appends a frame, and returns its offset, which is positive. The array may be kept. */
  long put(byte[] payload);
}
