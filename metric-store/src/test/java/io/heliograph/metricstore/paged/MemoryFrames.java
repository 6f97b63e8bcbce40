package io.heliograph.metricstore.paged;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Frames in memory. Confined to one thread while it is written, and immutable afterwards. */
final class MemoryFrames implements FrameSink, FrameSource {

  private final Path path;
  private final List<byte[]> frames = new ArrayList<>();

  MemoryFrames(Path path) {
    this.path = path;
  }

  @Override
  public long put(byte[] payload) {
    frames.add(payload);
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
}
