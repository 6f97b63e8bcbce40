package io.heliograph.metricstore.state;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.storage.remote.PackedUnit;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** A block that is being uploaded. Its file is uploaded as is. Thread-safe. */
final class PackedBlock implements PackedUnit, ReadableFile {

  private final BlockReader block;
  private final Path summary;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /**
   * @param block the caller transfers one reference to this object
   */
  PackedBlock(BlockReader block, Path summary) {
    this.block = block;
    this.summary = summary;
  }

  @Override
  public ReadableFile data() {
    return this;
  }

  @Override
  public Path summary() {
    return summary;
  }

  @Override
  public Path path() {
    return block.path();
  }

  @Override
  public long sizeBytes() {
    return block.summary().sizeBytes();
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    block.read(position, target, targetOffset, length);
  }

  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      block.release();
    }
  }
}
