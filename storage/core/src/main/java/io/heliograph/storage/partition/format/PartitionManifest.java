package io.heliograph.storage.partition.format;

import io.heliograph.storage.remote.RemoteObject;
import java.util.List;
import java.util.Optional;

/**
 * The description of a sealed partition: the content of {@code manifest.json}. It is written last,
 * so its presence says that the partition is complete. Immutable.
 *
 * @param signal such as {@code traces}
 * @param tenant whose rows these are
 * @param id log partition and start offset
 * @param state end offset, counts and times
 * @param sealedUnixNanos when it was sealed
 * @param files every other file of the partition; of a stub, its summary
 * @param remote where the data is, if this is the manifest of a stub
 */
public record PartitionManifest(
    String signal,
    String tenant,
    PartitionId id,
    PartitionState state,
    long sealedUnixNanos,
    List<FileEntry> files,
    Optional<RemoteObject> remote) {

  public static final String FILE_NAME = "manifest.json";

  /**
   * A file of the partition.
   *
   * @param name relative to the partition, with {@code /}
   */
  public record FileEntry(String name, long sizeBytes, int crc32c) {}

  public PartitionManifest {
    files = List.copyOf(files);
  }

  /** Bytes of the page file and the index, wherever they are. */
  public long sizeBytes() {
    return remote
        .map(RemoteObject::sizeBytes)
        .orElseGet(() -> files.stream().mapToLong(FileEntry::sizeBytes).sum());
  }
}
