package io.heliograph.archive.layout;

import com.google.common.base.Strings;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.shard.Shard;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of an archive's objects. All except the first kind start with a timeline's number.
 * Several servers may upload the same unit, so each upload has its own data key, and the first
 * server to create the commit wins.
 *
 * <pre>
 * timelines/T
 * T/units/STORE/TENANT/END-NAME/ITEMS.commit    T/units/…/ITEMS.WRITE.data
 * T/snapshots/SECOND.commit                     T/snapshots/SECOND.WRITE.data
 * T/holds/SERVER/SECOND
 * T/log/…
 * T/runs/started                                T/runs/END.stopped
 * </pre>
 */
public final class ArchiveKeys {

  public static final String TIMELINES = "timelines/";

  private static final String COMMIT = ".commit";
  private static final String DATA = ".data";
  private static final String NUMBER = "(\\d{1,18})";
  private static final Pattern TIMELINE = Pattern.compile(TIMELINES + "(\\d{1,9})");
  private static final Pattern UNIT =
      Pattern.compile("\\d{1,9}/units/[^/]+/[^/]+/" + NUMBER + "-[^/]+/" + NUMBER + "\\.[^/]+");
  private static final Pattern SNAPSHOT =
      Pattern.compile("(\\d{1,9})/snapshots/" + NUMBER + "\\.[^/]+");
  private static final Pattern HOLD = Pattern.compile("\\d{1,9}/holds/[^/]+/" + NUMBER);
  private static final Pattern WRITE = Pattern.compile("\\.[^./]+\\.data$");

  /** Also escapes upper case, because a directory may be on a case-insensitive file system. */
  private static final Pattern ESCAPED = Pattern.compile("[^a-z0-9_-]");

  private ArchiveKeys() {}

  /** The parsed key of a unit's commit or data. */
  public record Unit(String key, long endOffset, long items) {}

  /** The parsed key of a snapshot's commit or data. Keys sort from oldest to newest. */
  public record Snapshot(String key, int timeline, long epochSecond) {}

  public static String timeline(int number) {
    return TIMELINES + padded(number, 6);
  }

  /** The number of a timeline, from the key of its object. */
  public static Optional<Integer> asTimeline(String key) {
    return match(TIMELINE, key).map(found -> Integer.parseInt(found.group(1)));
  }

  public static String units(int timeline) {
    return padded(timeline, 6) + "/units/";
  }

  /** The key prefix of all revisions of a unit. */
  public static String revisions(int timeline, String store, SealedUnit unit) {
    return revisions(timeline, store, unit.tenant(), unit.endOffset(), unit.name());
  }

  private static String revisions(
      int timeline, String store, String tenantName, long endOffset, String name) {
    String tenant =
        ESCAPED
            .matcher(tenantName)
            .replaceAll(found -> "%" + HexFormat.of().toHexDigits((byte) found.group().charAt(0)));
    return units(timeline) + store + "/" + tenant + "/" + endOffset + "-" + name + "/";
  }

  public static String unitCommit(int timeline, String store, SealedUnit unit) {
    return revisions(timeline, store, unit) + unit.items() + COMMIT;
  }

  /** The commit of a unit that only the inventory still knows. */
  public static String unitCommit(int timeline, String store, Content unit, long endOffset) {
    return revisions(timeline, store, unit.tenant(), endOffset, unit.unit())
        + unit.items()
        + COMMIT;
  }

  public static Optional<Unit> asUnit(String key) {
    return match(UNIT, key)
        .map(
            found -> new Unit(key, Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
  }

  public static String snapshots(int timeline) {
    return padded(timeline, 6) + "/snapshots/";
  }

  public static String snapshotCommit(int timeline, long epochSecond) {
    return snapshots(timeline) + padded(epochSecond, 12) + COMMIT;
  }

  public static Optional<Snapshot> asSnapshot(String key) {
    return match(SNAPSHOT, key)
        .map(found ->
            new Snapshot(key, Integer.parseInt(found.group(1)), Long.parseLong(found.group(2))));
  }

  /** The commits of snapshots in a list, the oldest first. */
  public static List<Snapshot> snapshotCommits(List<StoredObject> listed) {
    return listed.stream()
        .map(StoredObject::key)
        .filter(ArchiveKeys::isCommit)
        .flatMap(key -> asSnapshot(key).stream())
        .toList();
  }

  public static String hold(int timeline, UUID server, long epochSecond) {
    return padded(timeline, 6) + "/holds/" + server + "/" + padded(epochSecond, 12);
  }

  /** When a hold was written, from its key. */
  public static Optional<Instant> asHold(String key) {
    return match(HOLD, key).map(found -> Instant.ofEpochSecond(Long.parseLong(found.group(1))));
  }

  /** The key prefix of a timeline's shipped log. */
  public static String log(int timeline) {
    return padded(timeline, 6) + "/log/";
  }

  /** The prefix of the marks that record starts and clean stops of a timeline's server. */
  public static String runs(int timeline) {
    return padded(timeline, 6) + "/runs/";
  }

  public static boolean isCommit(String key) {
    return key.endsWith(COMMIT);
  }

  /** Returns a key for a commit's data that is unique to one write. */
  public static String data(String commit, UUID write) {
    return commit.substring(0, commit.length() - COMMIT.length()) + "." + write + DATA;
  }

  /** Returns the commit key that belongs to a data key. */
  public static String commitOf(String data) {
    return WRITE.matcher(data).replaceFirst(COMMIT);
  }

  private static Optional<Matcher> match(Pattern pattern, String key) {
    return Optional.of(pattern.matcher(key)).filter(Matcher::matches);
  }

  private static String padded(long number, int digits) {
    return Strings.padStart(Long.toString(number), digits, '0');
  }

  /**
   * Lists the objects of one archive. The archives of a cluster's other shards lie below the prefix
   * of shard 0, and are not part of it.
   */
  public static List<StoredObject> listOwn(ObjectStore store) throws IOException {
    return store.list("").stream()
        .filter(object -> !object.key().startsWith(Shard.NAME_PREFIX))
        .toList();
  }
}
