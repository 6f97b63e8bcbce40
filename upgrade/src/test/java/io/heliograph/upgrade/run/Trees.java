package io.heliograph.upgrade.run;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Copies and compares directory trees. */
final class Trees {

  /** Describes the content of a file. */
  interface Reader {
    String read(Path file) throws IOException;
  }

  private Trees() {}

  /** Writes a file and its directories durably. */
  static void write(Path file, byte[] content) throws IOException {
    DurableFiles.createDirectories(file.resolveSibling(""));
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      DurableFiles.writeFully(channel, ByteBuffer.wrap(content));
      channel.force(true);
    }
    DurableFiles.forceDirectory(file.resolveSibling(""));
  }

  /** Copies durably, also to another file system. */
  static void copy(Path source, Path target) throws IOException {
    if (!Files.isDirectory(source)) {
      write(target, Files.readAllBytes(source));
      return;
    }
    DurableFiles.createDirectories(target);
    for (Path child : FileLinks.children(source)) {
      copy(child, target.resolve(String.valueOf(child.getFileName())));
    }
  }

  /** All files and empty directories, by their relative paths. */
  static Map<String, String> read(Path root, Reader reader) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.toList()) {
        if (!Files.isDirectory(path)) {
          contents.put(root.relativize(path).toString(), reader.read(path));
        } else if (FileLinks.children(path).isEmpty()) {
          contents.put(root.relativize(path).toString(), "empty directory");
        }
      }
    }
    return contents;
  }
}
