package io.heliograph.upgrade.run;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The targets of a running conversion. After a kill, it tells the next start where to look for
 * working files, so that no other start has to. See docs/format/conversions.md.
 */
record Journal(Path root) {

  private static final CheckedFile FORMAT = new CheckedFile("HGUP", 1);

  private Path file() {
    return root.resolve("converting");
  }

  boolean exists() {
    return Files.exists(file());
  }

  void write(List<Path> targets) {
    ByteOutput out = new ByteOutput(64 * (1 + targets.size()));
    out.varint(targets.size());
    targets.forEach(target -> out.string(root.relativize(target).toString()));
    FORMAT.write(file(), out);
  }

  /** Leaves each target old or new, and deletes the journal. Does nothing if there is none. */
  void settle() throws IOException {
    if (exists()) {
      Set<Path> directories = new LinkedHashSet<>();
      for (Path target : FORMAT.read(file(), this::decode).orElseThrow()) {
        new Replacement(target).settle();
        directories.add(target.toAbsolutePath().resolveSibling(""));
      }
      // Without the journal, a working file that returned after a power loss would stay forever.
      for (Path directory : directories) {
        if (Files.isDirectory(directory)) {
          DurableFiles.forceDirectory(directory);
        }
      }
      Files.delete(file());
      DurableFiles.forceDirectory(root);
    }
  }

  private List<Path> decode(ByteInput in) {
    List<Path> targets = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      String name = in.string();
      // Working files are deleted, so they must be inside the directory.
      if (name.isEmpty() || name.startsWith("/") || ("/" + name + "/").contains("/../")) {
        throw new CorruptBytesException("invalid file name: " + name);
      }
      targets.add(root.resolve(name));
    }
    return targets;
  }
}
