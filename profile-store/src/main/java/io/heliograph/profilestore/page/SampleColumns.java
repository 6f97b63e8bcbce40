package io.heliograph.profilestore.page;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.origin.OriginColumns;
import io.heliograph.storage.page.BitColumn;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The profiles of a page as arrays, for a query that creates no object for each sample. Confined to
 * the thread of its reader.
 */
public final class SampleColumns {
  /**
   * One profile of the page.
   *
   * @param index its position among the profiles
   * @param resource its row in the page's table of resources
   * @param toRow exclusive
   */
  public record Header(
      int index,
      ProfileType type,
      long startUnixNanos,
      long durationNanos,
      long period,
      int resource,
      int fromRow,
      int toRow) {}

  /**
   * The page's stacks. Node 0 is the empty stack, and a node follows its parent.
   *
   * @param frames for each node, an index in {@code functions} and {@code files}
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Tree(int[] parents, int[] frames, BytesColumn functions, BytesColumn files) {}

  private final PageReader page;
  private final List<Header> profiles = new ArrayList<>();

  public SampleColumns(PageReader page) {
    this.page = page;
    BytesColumn names = page.bytes(ProfileColumns.TYPE);
    BytesColumn units = page.bytes(ProfileColumns.UNIT);
    long[] aggregations = page.longs(ProfileColumns.AGGREGATION).toArray();
    long[] starts = page.longs(ProfileColumns.START).toArray();
    long[] durations = page.longs(ProfileColumns.DURATION).toArray();
    long[] periods = page.longs(ProfileColumns.PERIOD).toArray();
    int[] rows = page.longs(ProfileColumns.ROWS).toInts();
    LongColumn resources = page.longs(OriginColumns.RESOURCE);
    for (int i = 0, row = 0; i < rows.length; row += rows[i++]) {
      ProfileType type =
          new ProfileType(
              names.at(i).utf8(),
              units.at(i).utf8(),
              ProfileType.Aggregation.ofCode(aggregations[i]));
      profiles.add(
          new Header(
              i,
              type,
              starts[i],
              durations[i],
              periods[i],
              (int) resources.at(row),
              row,
              row + rows[i]));
    }
  }

  /** The profiles that have some of the given rows. */
  public List<Header> profiles(RowSet rows) {
    List<Header> found = new ArrayList<>();
    int row = rows.next(0);
    for (Header profile : profiles) {
      if (row >= 0 && row < profile.toRow) {
        found.add(profile);
        row = profile.toRow < rows.size() ? rows.next(profile.toRow) : -1;
      }
    }
    return found;
  }

  /** The service of each resource. */
  public List<ServiceId> services() {
    AttributeColumns resources = AttributeColumns.of(page, Level.RESOURCE);
    String[] names = resources.firstStrings(ServiceScope.SERVICE_NAME);
    String[] namespaces = resources.firstStrings(ServiceId.NAMESPACE);
    return IntStream.range(0, names.length)
        .mapToObj(i -> new ServiceId(namespaces[i], names[i]))
        .toList();
  }

  public long[] values() {
    return page.longs(ProfileColumns.VALUE).toArray();
  }

  public BitColumn hasTime() {
    return page.bits(ProfileColumns.HAS_TIME);
  }

  public BitColumn hasSpan() {
    return page.bits(ProfileColumns.HAS_SPAN);
  }

  /** The span ID of each row; 0 for none. */
  public long[] spanIds() {
    BitColumn hasSpan = hasSpan();
    long[] present = page.longs(ProfileColumns.SPAN).toArray();
    long[] ids = new long[page.rowCount()];
    for (int row = 0, next = 0; row < ids.length; row++) {
      ids[row] = hasSpan.at(row) ? present[next++] : 0;
    }
    return ids;
  }

  /** The node of each row in the {@link #tree}. */
  public int[] stacks() {
    ByteInput in = new ByteInput(page.bytes(ProfileColumns.STACKS).at(0).unsafeArray());
    BitColumn hasTime = hasTime();
    int[] stacks = new int[page.rowCount()];
    for (Header profile : profiles) {
      int previous = 0;
      for (int row = profile.fromRow; row < profile.toRow; row++) {
        stacks[row] = in.size();
        if (!hasTime.at(row)) {
          stacks[row] += previous;
          previous = stacks[row];
        }
      }
    }
    return stacks;
  }

  /** See {@link CallTree} for the encoding. */
  public Tree tree() {
    ByteInput in = new ByteInput(page.bytes(ProfileColumns.TREE).at(0).unsafeArray());
    int[] parents = new int[1 + in.remaining() / 2];
    int[] frames = new int[parents.length];
    int count = 1;
    for (int unused = 0; in.remaining() > 0; count++) {
      int parent = count - 1;
      for (long levels = in.varint(); levels > 0 && parent != 0; levels--) {
        parent = parents[parent];
      }
      int frame = in.size();
      parents[count] = parent;
      frames[count] = frame == 0 ? unused++ : frame - 1;
    }
    return new Tree(
        Arrays.copyOf(parents, count),
        frames,
        page.bytes(ProfileColumns.FUNCTION),
        page.bytes(ProfileColumns.FILE));
  }
}
