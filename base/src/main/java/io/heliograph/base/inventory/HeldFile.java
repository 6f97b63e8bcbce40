package io.heliograph.base.inventory;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current bytes of a small file, from which a running server writes it again if it is removed
 * or replaced. Guarded by the lock of the inventory.
 */
final class HeldFile {

  private static final Logger LOG = LoggerFactory.getLogger(HeldFile.class);

  private final Path path;
  private final byte[] bytes;
  private Stamp stamp;

  HeldFile(Path path) throws IOException {
    this.path = path;
    this.stamp = Stamp.of(path);
    this.bytes = Files.readAllBytes(path);
  }

  void restoreIfChanged() throws IOException {
    Stamp now = Stamp.of(path);
    if (now.equals(stamp)) {
      return;
    }
    if (now.files().isEmpty() || !Arrays.equals(bytes, Files.readAllBytes(path))) {
      DurableFiles.createDirectories(path.resolveSibling(""));
      DurableFiles.writeAtomically(path, ByteBuffer.wrap(bytes));
      LOG.warn("{} was removed or replaced; the server has written it again", path);
    }
    stamp = Stamp.of(path);
  }
}
