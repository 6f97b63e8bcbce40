package io.heliograph.objectstore;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The directories between a root and its objects: one for each part of a key except the last.
 *
 * <p>There is no lock. The file system removes a directory only while it is empty, and a writer
 * whose directory was removed creates it again. Thread-safe.
 */
final class KeyTree {

  /** Each retry means that another thread or process removed a directory concurrently. */
  private static final int ATTEMPTS_MAX = 1000;

  private final Path root;

  KeyTree(Path root) {
    this.root = root;
  }

  /** Moves or links a staged file to its final name. */
  interface Naming {
    void name(Path staged, Path target) throws IOException;
  }

  Path fileOf(String key) {
    return root.resolve(Keys.checked(key));
  }

  /** Creates the parent directories of {@code target}, and gives the staged file that name. */
  void place(Path staged, Path target, Naming naming) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        for (Path directory : ancestors(target).reversed()) {
          StagedFiles.createIfAbsent(directory);
        }
        naming.name(staged, target);
        return;
      } catch (NoSuchFileException e) {
        if (attempt == ATTEMPTS_MAX || !Files.exists(staged)) {
          throw e;
        }
      }
    }
  }

  /** Makes a file's creation or deletion durable, also in directories made by another writer. */
  void force(Path file) throws IOException {
    for (Path directory : ancestors(file)) {
      try {
        DurableFiles.forceDirectory(directory);
      } catch (NoSuchFileException _) {
        // The directory was deleted with its last object; continue with its parent.
      }
    }
    DurableFiles.forceDirectory(root);
  }

  /** Removes the empty directories above a deleted file. */
  void prune(Path file) throws IOException {
    try {
      for (Path directory : ancestors(file)) {
        if (Files.isDirectory(directory)) {
          Files.deleteIfExists(directory);
        }
      }
    } catch (DirectoryNotEmptyException _) {
      // Its ancestors are not empty either.
    }
  }

  List<StoredObject> list(String prefix) throws IOException {
    int nameStart = Keys.checkedPrefix(prefix).lastIndexOf('/') + 1;
    List<StoredObject> objects = new ArrayList<>();
    String directory = prefix.substring(0, nameStart);
    if (!Files.isRegularFile(root.resolve(directory))) {
      collect(directory, prefix.substring(nameStart), objects);
    }
    checkRoot();
    objects.sort(Comparator.comparing(StoredObject::key));
    return objects;
  }

  /** A missing root, as after a disk is unmounted, must not look like an empty store. */
  void checkRoot() throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException("object store " + root + ": directory is missing");
    }
  }

  private void collect(String directory, String namePrefix, List<StoredObject> into)
      throws IOException {
    for (String name : names(directory)) {
      if (name.startsWith(namePrefix) && Keys.isPart(name)) {
        collectEntry(directory + name, into);
      }
    }
  }

  private void collectEntry(String key, List<StoredObject> into) throws IOException {
    BasicFileAttributes entry;
    try {
      entry = Files.readAttributes(root.resolve(key), BasicFileAttributes.class);
    } catch (NoSuchFileException _) {
      return;
    }
    if (entry.isDirectory()) {
      collect(key + "/", "", into);
    } else if (entry.isRegularFile() && Keys.isKey(key)) {
      into.add(new StoredObject(key, entry.size()));
    }
  }

  private List<String> names(String directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(directory))) {
      entries.forEach(entry -> names.add(String.valueOf(entry.getFileName())));
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return Collections.unmodifiableList(names);
  }

  /** The directories of a file, innermost first, without the root. */
  private List<Path> ancestors(Path file) {
    List<Path> directories = new ArrayList<>();
    for (Path at = file.getParent(); !root.equals(at); at = at.getParent()) {
      directories.add(requireNonNull(at, "parent"));
    }
    return directories;
  }
}
