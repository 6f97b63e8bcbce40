package io.heliograph.upgrade.run;

import io.heliograph.base.file.FileLinks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;

/**
 * A temporary view of a data directory in the current formats, for a program that must not change
 * the directory. Its files start as symbolic links, so only the converted ones take space.
 *
 * @param corruption the result of {@link Upgrade#run}
 */
public record ConvertedCopy(Path root, List<String> corruption) implements Closeable {

  /** Creates the copy in the directory for temporary files. */
  public static ConvertedCopy of(Path original) throws IOException {
    Path copy = Files.createTempDirectory("heliograph-converted-");
    try {
      link(original.toAbsolutePath(), copy);
      return new ConvertedCopy(copy, Upgrade.of(copy).run());
    } catch (IOException | RuntimeException e) {
      FileLinks.deleteTree(copy);
      throw e;
    }
  }

  private static void link(Path original, Path copy) throws IOException {
    Files.walkFileTree(
        original,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            Files.createDirectories(copy.resolve(original.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            return link(file);
          }

          // For example lost+found. Any reader of the link gets the same error.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            return link(file);
          }

          private FileVisitResult link(Path file) throws IOException {
            Files.createSymbolicLink(copy.resolve(original.relativize(file)), file);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Override
  public void close() throws IOException {
    FileLinks.deleteTree(root);
  }
}
