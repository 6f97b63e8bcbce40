package io.heliograph.storage.engine.lane;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.log.LaneRule;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.Thinned;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies one lane (indexing worker). See docs/format/log-contract.md for how frames are routed.
 *
 * @param index the zero-based index
 * @param count the number of lanes
 */
public record Lane(int index, int count) implements Comparable<Lane> {

  /** The lane of a log that has only one. */
  public static final Lane ONLY = new Lane(0, 1);

  private static final int OFFSET_DIGITS = 20;
  private static final Pattern DIRECTORY = Pattern.compile("lane-(0|[1-9]\\d?)-of-([1-9]\\d?)");

  public Lane {
    checkArgument(
        count >= 1 && count <= LaneRule.COUNT_MAX,
        "invalid number of lanes: %s (expected: 1 to %s)",
        count,
        LaneRule.COUNT_MAX);
    checkArgument(
        index >= 0 && index < count, "invalid lane: %s (expected: 0 to %s)", index, count - 1);
  }

  /** The index, among {@code count} lanes, for a 128-bit key. This mapping must never change. */
  public static int indexOf(long high, long low, int count) {
    return (int) Math.unsignedMultiplyHigh(mix(mix(high) ^ low), count);
  }

  /** Whether a key belongs to this lane. */
  public boolean has(long high, long low) {
    return indexOf(high, low, count) == index;
  }

  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  /**
   * This lane's share of a limit set for a single lane. All shares total at most twice the limit.
   */
  public long shareOf(long bytes) {
    return count <= 2 ? bytes : Math.max(1, bytes / count * 2);
  }

  /** The directory of a tenant's partitions in this lane. */
  public Path directory(Path tenantDirectory) {
    return count == 1 ? tenantDirectory : tenantDirectory.resolve("lane-" + index + "-of-" + count);
  }

  /** The name of a sealed partition of this lane in the object store. */
  public String unitName(PartitionManifest manifest) {
    String name =
        manifest.id().logPartition()
            + "-"
            + digits(manifest.id().startOffset())
            + "-"
            + digits(manifest.state().endOffset())
            + "-lane-"
            + index
            + "-of-"
            + count;
    return Thinned.edited(name, manifest.thinned().map(Thinned::editOffset).orElse(0L));
  }

  private static String digits(long offset) {
    return Strings.padStart(Long.toString(offset), OFFSET_DIGITS, '0');
  }

  /** The lanes that may have partitions of a tenant; {@link #ONLY} is always among them. */
  public static List<Lane> in(Path tenantDirectory) throws IOException {
    List<Lane> lanes = new ArrayList<>(List.of(ONLY));
    for (Path child : FileLinks.children(tenantDirectory)) {
      named(child).ifPresent(lanes::add);
    }
    return lanes;
  }

  /** The lane, of several, that has this directory. */
  public static Optional<Lane> named(Path directory) {
    Matcher name = DIRECTORY.matcher(String.valueOf(directory.getFileName()));
    if (!name.matches()) {
      return Optional.empty();
    }
    int index = Integer.parseInt(name.group(1));
    int count = Integer.parseInt(name.group(2));
    boolean isValid = count > 1 && count <= LaneRule.COUNT_MAX && index < count;
    return isValid ? Optional.of(new Lane(index, count)) : Optional.empty();
  }

  @Override
  public int compareTo(Lane other) {
    int order = Integer.compare(count, other.count);
    return order != 0 ? order : Integer.compare(index, other.index);
  }
}
