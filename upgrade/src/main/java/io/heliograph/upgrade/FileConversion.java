package io.heliograph.upgrade;

import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.ReadableFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Converts a file that no longer changes, such as a metric block. It may be on the local disk or in
 * the object store. Stateless.
 */
public interface FileConversion {

  /**
   * Whether this conversion applies. It is asked about files of any kind and size, so it checks the
   * magic number too. It reads only the header.
   */
  boolean isOld(ReadableFile file);

  /**
   * Returns the content in the current format. The result keeps the new bytes in memory, and may
   * read unchanged ranges from the old file, which the caller keeps open. It holds no resources.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the old file is corrupt or unreadable
   */
  ReadableFile convert(ReadableFile old);

  /** Writes the converted content of a local file to a new one. */
  default void copy(Path old, Path target) throws IOException {
    try (ReadableFile file = ReadableFile.openGrowing(old);
        OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
      var _ = FileChunks.read(convert(file), (chunk, length) -> out.write(chunk, 0, length));
    }
  }

  /** The conversion that applies to a file, if any. */
  static Optional<FileConversion> of(ReadableFile file, List<FileConversion> conversions) {
    return conversions.stream().filter(conversion -> conversion.isOld(file)).findFirst();
  }

  /** The conversion that applies to a local file; empty if the file is current or missing. */
  static Optional<FileConversion> of(Path path, List<FileConversion> conversions)
      throws IOException {
    if (!Files.isRegularFile(path)) {
      return Optional.empty();
    }
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      return of(file, conversions);
    }
  }
}
