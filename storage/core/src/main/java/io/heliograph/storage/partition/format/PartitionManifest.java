package io.heliograph.storage.partition.format;

import io.heliograph.storage.remote.RemoteObject;
import java.util.List;
import java.util.Optional;

/**
 * The description of a sealed partition: the content of {@code manifest.json}. It is written last,
 * so its presence means that the partition is complete. Immutable.
 *
 * @param signal the signal name, such as {@code traces}
 * @param tenant the owner of the rows
 * @param id log partition and start offset
 * @param state end offset, counts and times
 * @param sealedUnixNanos when it was sealed
 * @param files every other file of the partition; for a stub, its summary
 * @param remote the object with the data, if this is the manifest of a stub
 * @param thinned empty unless retention rules have removed rows
 */
public record PartitionManifest(
    String signal,
    String tenant,
    PartitionId id,
    PartitionState state,
    long sealedUnixNanos,
    List<FileEntry> files,
    Optional<RemoteObject> remote,
    Optional<Thinned> thinned) {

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

  /** The same partition, with converted files. */
  public PartitionManifest withFiles(List<FileEntry> converted) {
    return new PartitionManifest(
        signal, tenant, id, state, sealedUnixNanos, converted, remote, thinned);
  }

  /** The size of all files, local or evicted. */
  public long sizeBytes() {
    return remote
        .map(RemoteObject::sizeBytes)
        .orElseGet(() -> files.stream().mapToLong(FileEntry::sizeBytes).sum());
  }
}
