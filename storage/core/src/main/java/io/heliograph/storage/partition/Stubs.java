package io.heliograph.storage.partition;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.summary.PartitionSummary;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Manages stubs, the directories that replace evicted partitions. A stub contains a summary, and a
 * manifest that names the summary and the object. It is written next to its final path, and is
 * complete and durable before it is renamed.
 */
public final class Stubs {

  /**
   * A stub that is not yet at its final path. Confined to one thread at a time.
   *
   * @param target the partition's directory
   */
  public record Staged(Path directory, Path target, PartitionManifest manifest)
      implements Closeable {

    /** Renames the stub to the path that {@link SealedPartition#replaceByRewritten} expects. */
    public void offer() {
      PartitionFiles.offer(directory, target);
    }

    /** Deletes the stub unless it was offered. */
    @Override
    public void close() throws IOException {
      FileLinks.deleteTree(directory);
    }
  }

  private Stubs() {}

  static boolean isStub(Path directory) {
    return Files.exists(summary(directory));
  }

  static Path summary(Path directory) {
    return directory.resolve(PartitionSummary.FILE_NAME);
  }

  /**
   * Returns a stub's remote object, or empty if the directory is not a stub. A stub whose final
   * rename was interrupted also counts, because startup completes the rename.
   */
  public static Optional<RemoteObject> objectOf(Path directory) throws IOException {
    String name = directory.getFileName().toString();
    String plain = name.replace(PartitionFiles.REWRITTEN_SUFFIX, "");
    boolean isInEffect = name.equals(plain) || !Files.exists(directory.resolveSibling(plain));
    return isInEffect
            && PartitionId.ofDirectoryName(plain).isPresent()
            && SealedPartition.isSealed(directory)
        ? SealedPartition.readManifest(directory).remote()
        : Optional.empty();
  }

  /** Writes a stub into a store that is not open, replacing anything at that path. */
  public static void write(Path target, RemoteObject object, InputStream summary)
      throws IOException {
    DurableFiles.createDirectories(requireNonNull(target.toAbsolutePath().getParent(), "parent"));
    try (Staged stub = stage(target, object, summary)) {
      if (Files.exists(target)) {
        stub.offer();
        FileLinks.deleteTree(PartitionFiles.replace(target));
      } else {
        PartitionFiles.rename(stub.directory(), target);
      }
    }
  }

  /**
   * Writes a stub next to its final path.
   *
   * @throws CorruptFileException if the summary is corrupt
   * @throws IllegalArgumentException if the summary does not match the object or the path
   */
  public static Staged stage(Path target, RemoteObject object, InputStream summary)
      throws IOException {
    Path directory = PartitionFiles.scratch(target, "stub");
    try {
      copyDurably(summary, summary(directory));
      PartitionManifest manifest = manifest(directory, object);
      String name = manifest.id().directoryName();
      checkArgument(
          target.getFileName().toString().equals(name),
          "summary belongs to another partition: %s (expected: that of %s)",
          name,
          target);
      DurableFiles.writeAtomically(
          directory.resolve(PartitionManifest.FILE_NAME),
          ByteBuffer.wrap(ManifestJson.write(manifest)));
      return new Staged(directory, target, manifest);
    } catch (IOException | RuntimeException e) {
      PartitionFiles.deleteAfter(e, directory);
      throw e;
    }
  }

  private static void copyDurably(InputStream content, Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      content.transferTo(Channels.newOutputStream(channel));
      channel.force(true);
    }
  }

  private static PartitionManifest manifest(Path directory, RemoteObject object)
      throws IOException {
    PartitionManifest packed;
    try (PartitionSummary summary = PartitionSummary.open(summary(directory))) {
      summary.verify();
      packed = SealedPartition.parseManifest(summary(directory), summary.manifest());
    }
    checkArgument(
        packed.sizeBytes() == object.sizeBytes(),
        "wrong size of object %s: %s (expected: the summary's %s)",
        object.key(),
        object.sizeBytes(),
        packed.sizeBytes());
    return new PartitionManifest(
        packed.signal(),
        packed.tenant(),
        packed.id(),
        packed.state(),
        packed.sealedUnixNanos(),
        PartitionFiles.list(directory),
        Optional.of(object),
        packed.thinned());
  }
}
