package io.heliograph.server.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches files for a text, as is and in every Zstandard frame that they contain. */
final class DiskSearch {

  private static final String MAGIC = "(\u00b5/\u00fd";

  private DiskSearch() {}

  /** The files of the running servers that have a text. Call it while the periodic tasks pause. */
  static List<String> filesWith(World world, String text) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path disk : world.servers.runningDisks()) {
      try (Stream<Path> all = Files.walk(disk)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          if (contains(file, text)) {
            found.add(disk.relativize(file).toString());
          }
        }
      }
    }
    return found;
  }

  private static boolean contains(Path file, String text) throws IOException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      return false;
    }
    String raw = new String(bytes, ISO_8859_1);
    for (int at = raw.indexOf(MAGIC); at >= 0; at = raw.indexOf(MAGIC, at + 1)) {
      if (decompressed(bytes, at).contains(text)) {
        return true;
      }
    }
    return raw.contains(text);
  }

  private static String decompressed(byte[] bytes, int start) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (InputStream in =
        new ZstdInputStream(new ByteArrayInputStream(bytes, start, bytes.length - start))) {
      // A larger read would lose the frame's last bytes when it fails on those that follow.
      for (int next = in.read(); next >= 0; next = in.read()) {
        out.write(next);
      }
    } catch (IOException e) {
      // Other data follows the frame.
    }
    return out.toString(ISO_8859_1);
  }
}
