package io.heliograph.tracestore.live;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.tracestore.page.ResourceService;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Tracks the service of each live span, and decides which services share a page. Confined to the
 * stripe's lane.
 */
final class LiveServices {

  /** Bytes per row. */
  static final int ROW_BYTES = Integer.BYTES;

  private final ResourceService parser = new ResourceService();
  private final BytesDictionary names = new BytesDictionary();

  /** Equal resources of a live table are the same array. */
  private final IdentityHashMap<byte[], Integer> serviceOfResource = new IdentityHashMap<>();

  private int[] serviceOfRow = {};
  private int rowCount;

  /** Adds the new rows of {@code view}. */
  @SuppressWarnings("ReferenceEquality")
  void include(LiveTable.View view) {
    if (view.size() > serviceOfRow.length) {
      serviceOfRow = Arrays.copyOf(serviceOfRow, Math.max(view.size(), 2 * serviceOfRow.length));
    }
    for (; rowCount < view.size(); rowCount++) {
      byte[] resource = view.resource(rowCount);
      serviceOfRow[rowCount] =
          rowCount > 0 && view.resource(rowCount - 1) == resource
              ? serviceOfRow[rowCount - 1]
              : serviceOfResource.computeIfAbsent(resource, _ -> names.add(parser.of(resource)));
    }
  }

  int count() {
    return names.size();
  }

  /**
   * Divides all rows into groups that are written to separate pages. A service that fills half a
   * page has a group of its own. The others share groups of up to one page, in the order of their
   * names, because services with similar names tend to have the same attributes and traces.
   *
   * <p>For example, with pages of 100 spans, the services a (30 spans), b (250), c (40), d (20) and
   * e (20) give the groups [a, c, d], [b] and [e].
   *
   * @param rows all rows; each group keeps their order
   */
  List<int[]> groups(int[] rows, int pageSpans) {
    int[] sizes = new int[count()];
    for (int row = 0; row < rowCount; row++) {
      sizes[serviceOfRow[row]]++;
    }
    Bytes[] sortKeys = new Bytes[count()];
    Arrays.setAll(sortKeys, names::entry);
    int[] groupOfService = new int[count()];
    int[] groupSizes = new int[count()];
    int groupCount = 0;
    int shared = -1;
    for (int service :
        IndirectSort.mergesort(0, count(), (a, b) -> sortKeys[a].compareTo(sortKeys[b]))) {
      boolean isAlone = 2L * sizes[service] >= pageSpans;
      if (!isAlone && (shared < 0 || groupSizes[shared] + sizes[service] > pageSpans)) {
        shared = groupCount++;
      }
      groupOfService[service] = isAlone ? groupCount++ : shared;
      groupSizes[groupOfService[service]] += sizes[service];
    }
    int[][] groups = new int[groupCount][];
    Arrays.setAll(groups, group -> new int[groupSizes[group]]);
    int[] filled = new int[groupCount];
    for (int row : rows) {
      int group = groupOfService[serviceOfRow[row]];
      groups[group][filled[group]++] = row;
    }
    return List.of(groups);
  }
}
