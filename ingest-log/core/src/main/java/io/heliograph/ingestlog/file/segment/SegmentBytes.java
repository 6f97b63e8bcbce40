package io.heliograph.ingestlog.file.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads parts of segment files that no reader has open. */
public final class SegmentBytes {

  private SegmentBytes() {}

  /** The bytes from {@code start} to {@code end}; fewer if the file ends before. */
  public static ByteBuffer read(Path segment, long start, long end) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(end - start));
    try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.READ)) {
      while (bytes.hasRemaining() && channel.read(bytes, start + bytes.position()) >= 0) {}
    }
    return bytes.flip();
  }
}
