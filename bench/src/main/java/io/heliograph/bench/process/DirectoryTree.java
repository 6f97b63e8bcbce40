package io.heliograph.bench.process;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** Recursive operations on a directory. */
public final class DirectoryTree {

  private DirectoryTree() {}

  /** Returns the total size of all files. */
  public static long sizeBytes(Path directory) throws IOException {
    return sizeBytes(directory, "");
  }

  /** Returns the total size of the files whose names have this suffix. */
  public static long sizeBytes(Path directory, String suffix) throws IOException {
    long sum = 0;
    for (Path file : files(directory)) {
      sum += file.toString().endsWith(suffix) ? Files.size(file) : 0;
    }
    return sum;
  }

  /** Fsyncs all files. Their owner may write and delete files concurrently. */
  public static void force(Path directory) throws IOException {
    for (Path file : files(directory)) {
      try (FileChannel channel = FileChannel.open(file)) {
        channel.force(false);
      } catch (NoSuchFileException e) {
        // A running server has merged the file into another.
      }
    }
  }

  /** Lists the regular files, while their owner may delete some. */
  static List<Path> files(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException && !file.equals(directory)) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
    return files;
  }

  public static void delete(Path directory) throws IOException {
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
