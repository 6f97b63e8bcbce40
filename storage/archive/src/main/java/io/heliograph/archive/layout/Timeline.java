package io.heliograph.archive.layout;

import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CheckedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The stretch of an archive's history in which its servers have one log. A restore begins the next
 * one, and so does a change to another log. Immutable.
 *
 * @param number from 1
 * @param incarnation of that log
 * @param writer the server that began it
 * @param restoredBelowOffset frames that are missing below this offset went with a restore, so that
 *     no server has them; 0 if there never was one
 */
public record Timeline(int number, UUID incarnation, UUID writer, long restoredBelowOffset) {

  private static final CheckedFile FORM = new CheckedFile("HGTL", 1);

  /** The same for a directory that was restored from it, and goes on at an offset. */
  public Timeline restoredBelow(long offset) {
    return new Timeline(number, incarnation, writer, offset);
  }

  public byte[] encode() {
    ByteOutput out = new ByteOutput(64);
    encode(out);
    return FORM.encode(out);
  }

  void encode(ByteOutput out) {
    out.varint(number);
    out.uuid(incarnation);
    out.uuid(writer);
    out.varint(restoredBelowOffset);
  }

  public static Timeline decode(String key, byte[] bytes) {
    return FORM.decode(Path.of(key), bytes, Timeline::decode);
  }

  static Timeline decode(ByteInput in) {
    return new Timeline(in.size(), in.uuid(), in.uuid(), in.varint());
  }

  /** The timelines of an archive, the oldest first. */
  public static List<Timeline> all(ObjectStore store) throws IOException {
    List<Timeline> all = new ArrayList<>();
    for (StoredObject object : store.list(ArchiveKeys.TIMELINES)) {
      if (ArchiveKeys.asTimeline(object.key()).isPresent()) {
        store.get(object.key()).ifPresent(bytes -> all.add(decode(object.key(), bytes)));
      }
    }
    return all;
  }
}
