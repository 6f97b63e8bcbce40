package io.heliograph.archive.layout;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The period of an archive's history during which its servers use one log. A restore or a change to
 * another log starts a new timeline. Immutable.
 *
 * @param number the timeline's number, starting at 1
 * @param incarnation the identity of that log
 * @param writer the server that started the timeline; in a cluster, identifies the data that the
 *     timeline started with
 * @param restoredBelowOffset frames missing below this offset were lost in a restore, so no server
 *     has them; 0 if there was no restore
 */
public record Timeline(int number, UUID incarnation, UUID writer, long restoredBelowOffset) {

  private static final CheckedFile FORMAT = new CheckedFile("HGTL", 1);

  public byte[] encode() {
    ByteOutput out = new ByteOutput(64);
    encode(out);
    return FORMAT.encode(out);
  }

  void encode(ByteOutput out) {
    out.varint(number);
    out.uuid(incarnation);
    out.uuid(writer);
    out.varint(restoredBelowOffset);
  }

  public static Timeline decode(String key, byte[] bytes) {
    return FORMAT.decode(Path.of(key), bytes, Timeline::decode);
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
