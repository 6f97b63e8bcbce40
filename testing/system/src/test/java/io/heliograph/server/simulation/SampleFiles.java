package io.heliograph.server.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.page.ColumnEntry;
import io.heliograph.storage.page.ColumnKind;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** Searches the files of a server's samples, which no query may read again, for deleted text. */
final class SampleFiles {

  private SampleFiles() {}

  /** Call it while the periodic tasks pause. */
  static void check(Path disk, Set<Batch> deleted) {
    try (Stream<Path> all = Files.walk(disk, 2)) {
      for (Path root : all.filter(path -> path.toString().endsWith("-samples")).toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            check(file, text(file), deleted);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void check(Path file, String text, Set<Batch> deleted) {
    for (Batch batch : deleted) {
      Invariant.STAYS_DELETED.require(
          !text.contains(batch.secret()), "the secret of batch %d is in %s", batch.number(), file);
    }
  }

  /** The strings of all pages; see docs/format/sample.md. */
  private static String text(Path path) throws IOException {
    ByteInput in = new ByteInput(Files.readAllBytes(path));
    int[] lengths = {in.u32(), in.u32(), in.u32()};
    var _ = in.skip(lengths[0]);
    ByteInput pages = new CheckedFile("HGSA", 1).decode(path, in.bytes(lengths[1]), list -> list);
    long offset = (long) in.position() + lengths[2];
    StringBuilder text = new StringBuilder();
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      while (pages.remaining() > 0) {
        int length = pages.size();
        int rows = pages.size();
        var _ = pages.skip(2 * Long.BYTES);
        var _ = pages.varint() + pages.varint() + pages.skip(rows);
        EncodedPage page = EncodedPage.open(file, offset, length, DecodeMeter.NONE);
        for (ColumnEntry column : page.columns()) {
          if (column.kind() == ColumnKind.BYTES) {
            text.append(new String(page.bytes(column.key()).data(), ISO_8859_1));
          }
        }
        offset += length;
      }
    }
    return text.toString();
  }
}
