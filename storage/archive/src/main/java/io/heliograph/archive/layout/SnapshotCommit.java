package io.heliograph.archive.layout;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A snapshot of all stores of a server. Immutable.
 *
 * @param writer the server that took it
 * @param takenUnixNanos the time of the snapshot; no frame in it was received later
 * @param endOffset the exclusive end offset of the frames in the snapshot
 * @param list its files. Those in {@code units} are restored as stubs; the bytes of the others are
 *     in {@code data}, in list order
 * @param units the archived units, by their names in the list
 * @param dataCrc CRC32C of the data
 * @param held further objects that stubs among its files may refer to
 */
public record SnapshotCommit(
    UUID writer,
    long takenUnixNanos,
    long endOffset,
    SnapshotList list,
    Map<String, RemoteObject> units,
    RemoteObject data,
    int dataCrc,
    Set<String> held) {

  private static final CheckedFile FORMAT = new CheckedFile("HGSC", 1);

  public SnapshotCommit {
    units = ImmutableMap.copyOf(units);
    held = ImmutableSet.copyOf(held);
  }

  /** The offset from which a restore of this snapshot must replay the log. */
  public long neededOffset() {
    return list.offsets().values().stream().min(Long::compare).orElse(0L);
  }

  /** The keys of all data that it needs. */
  public Set<String> keys() {
    Set<String> keys = new HashSet<>(held);
    keys.add(data.key());
    units.values().forEach(object -> keys.add(object.key()));
    return keys;
  }

  public byte[] encode() {
    ByteOutput out = new ByteOutput(4_096);
    out.uuid(writer);
    out.u64(takenUnixNanos);
    out.varint(endOffset);
    out.byteString(list.encode());
    out.varint(units.size());
    units.forEach((name, object) -> {
      CommitFields.text(out, name);
      CommitFields.object(out, object);
    });
    CommitFields.object(out, data);
    out.u32(dataCrc);
    Hold.encode(held, out);
    return FORMAT.encode(out);
  }

  public static SnapshotCommit decode(String key, byte[] bytes) {
    return FORMAT.decode(
        Path.of(key),
        bytes,
        in ->
            new SnapshotCommit(
                in.uuid(),
                in.u64(),
                in.varint(),
                list(in),
                units(in),
                CommitFields.object(in),
                in.u32(),
                Hold.decode(in)));
  }

  /** Empty if there is none. */
  public static Optional<SnapshotCommit> read(ObjectStore store, String key) throws IOException {
    return store.get(key).map(bytes -> decode(key, bytes));
  }

  private static SnapshotList list(ByteInput in) {
    try {
      return SnapshotList.decode(in.byteString());
    } catch (IOException e) {
      throw new CorruptBytesException(String.valueOf(e.getMessage()));
    }
  }

  private static Map<String, RemoteObject> units(ByteInput in) {
    Map<String, RemoteObject> units = new LinkedHashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      units.put(CommitFields.text(in), CommitFields.object(in));
    }
    return units;
  }
}
