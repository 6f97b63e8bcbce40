package io.heliograph.metricstore.paged;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Frames in memory. Confined to one thread while it is written, and immutable afterwards. */
public final class MemoryFrames implements FrameSink, FrameSource {

  private static final int ARRAY_BYTES = 24;

  private final Path path;
  private final List<byte[]> frames = new ArrayList<>();
  private long sizeBytes;

  public MemoryFrames(Path path) {
    this.path = path;
  }

  @Override
  public long put(byte[] payload) {
    frames.add(payload);
    sizeBytes += ARRAY_BYTES + payload.length;
    return frames.size();
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public byte[] frame(long offset) {
    return frames.get(Math.toIntExact(offset - 1));
  }

  public long sizeBytes() {
    return sizeBytes;
  }
}
