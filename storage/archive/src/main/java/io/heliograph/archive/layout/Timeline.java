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
 * The period of an archive's history during which its servers use one log. Immutable.
 *
 * <p>After a restore, the previous server may still be running, and its uploads would mix with
 * those of the restored one. A restore or a change to another log therefore starts a new timeline,
 * whose objects have their own key prefix. A server checks before each round of uploads that no
 * later timeline exists. See docs/format/archive.md.
 *
 * @param number the timeline's number, starting at 1
 * @param incarnation the identity of that log
 * @param writer the server that started the timeline. In a cluster, it identifies the data that the
 *     timeline started with, so that a replica that was restored to another state cannot join
 * @param restoredBelowOffset frames missing below this offset were lost in a restore. No server has
 *     them, so their gaps do not block uploads; 0 if there was no restore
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
