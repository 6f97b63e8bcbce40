package io.heliograph.objectstore;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Stores objects as files in a directory, with keys as paths. An object is first written and
 * fsynced under a temporary name. A hard link, which fails if the name exists, makes {@link
 * #create} atomic. Several processes may use one directory concurrently. Thread-safe.
 */
public final class DirectoryObjectStore implements ObjectStore {

  private final Path root;
  private final KeyTree tree;
  private final StagedFiles stagedFiles;
  private final boolean isWritable;
  private final RequestCounter counter = new RequestCounter();

  private DirectoryObjectStore(Path root, boolean isWritable) {
    this.root = root;
    this.tree = new KeyTree(root);
    this.stagedFiles = new StagedFiles(root);
    this.isWritable = isWritable;
  }

  /** Opens a directory, creating it if necessary. A read-only directory can be opened too. */
  public static DirectoryObjectStore open(Path directory) throws IOException {
    Path root = directory.toAbsolutePath().normalize();
    if (Files.isRegularFile(root)) {
      throw new IOException("object store " + root + " is a file, not a directory");
    }
    if (!Files.isDirectory(root) || Files.isWritable(root)) {
      DurableFiles.createDirectories(root);
    }
    return new DirectoryObjectStore(root, Files.isWritable(root));
  }

  @Override
  public String url() {
    return root.toString();
  }

  @Override
  public void put(String key, Content content) throws IOException {
    write(key, content, (from, to) -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
  }

  @Override
  public boolean create(String key, byte[] bytes) throws IOException {
    try {
      write(key, Content.of(bytes), (from, to) -> Files.createLink(to, from));
      return true;
    } catch (FileAlreadyExistsException _) {
      // The existing object's writer may have been killed before it fsynced the directory.
      tree.force(tree.fileOf(key));
      return false;
    }
  }

  private void write(String key, Content content, KeyTree.Naming naming) throws IOException {
    Path target = tree.fileOf(key);
    counter.countWrite(content.sizeBytes());
    Path staged = stagedFiles.write(key, content);
    try {
      tree.place(staged, target, naming);
      tree.force(target);
    } finally {
      Files.deleteIfExists(staged);
    }
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    Path file = tree.fileOf(key);
    byte[] bytes;
    try (FileChannel channel = openObject(file)) {
      bytes = Channels.newInputStream(channel).readAllBytes();
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    counter.countReadBytes(bytes.length);
    if (isWritable) {
      // As in S3, an object that a reader has seen must survive a power loss.
      tree.force(file);
    }
    return Optional.of(bytes);
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    Keys.checkRange(offset, length);
    FileChannel channel = openObject(tree.fileOf(key));
    try {
      channel.position(offset);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    return new ExactStream(Channels.newInputStream(channel), key, length, counter::countReadBytes);
  }

  private FileChannel openObject(Path file) throws IOException {
    counter.countRead();
    try {
      if (Files.isDirectory(file)) {
        throw new NoSuchFileException(file.toString());
      }
      return FileChannel.open(file, StandardOpenOption.READ);
    } catch (NoSuchFileException e) {
      tree.checkRoot();
      throw e;
    }
  }

  @Override
  public List<StoredObject> list(String prefix) throws IOException {
    counter.countList();
    return tree.list(prefix);
  }

  @Override
  public void delete(String key) throws IOException {
    Path file = tree.fileOf(key);
    counter.countDelete();
    if (!Files.isDirectory(file)) {
      Files.deleteIfExists(file);
    }
    tree.prune(file);
    tree.force(file);
  }

  @Override
  public RequestCounts requests() {
    return counter.counts();
  }

  @Override
  public void close() {}
}
