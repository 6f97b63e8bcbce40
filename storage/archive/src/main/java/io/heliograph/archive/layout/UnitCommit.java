package io.heliograph.archive.layout;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies the valid upload of a unit. Immutable.
 *
 * @param writer the server that uploaded it
 * @param revision the unit's number of rows or points, which each deletion lowers
 */
public record UnitCommit(UUID writer, long revision, RemoteObject object) {

  private static final CheckedFile FORMAT = new CheckedFile("HGUC", 1);

  public byte[] encode() {
    ByteOutput out = new ByteOutput(256);
    out.uuid(writer);
    out.varint(revision);
    CommitFields.object(out, object);
    return FORMAT.encode(out);
  }

  public static UnitCommit decode(String key, byte[] bytes) {
    return FORMAT.decode(
        Path.of(key), bytes, in -> new UnitCommit(in.uuid(), in.varint(), CommitFields.object(in)));
  }

  /** Empty if there is none. */
  public static Optional<UnitCommit> read(ObjectStore store, String key) throws IOException {
    return store.get(key).map(bytes -> decode(key, bytes));
  }
}
