package io.heliograph.tracestore.live;

import static java.util.stream.Collectors.toMap;

import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.tracestore.page.ResourceService;
import io.heliograph.tracestore.page.ServiceGroups;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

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
   * Divides all rows into their {@link ServiceGroups}, which are written to separate pages.
   *
   * @param rows all rows; each group keeps their order
   */
  List<int[]> groups(int[] rows, int pageSpans) {
    int[] sizes = new int[count()];
    for (int row = 0; row < rowCount; row++) {
      sizes[serviceOfRow[row]]++;
    }
    ServiceGroups services =
        ServiceGroups.of(
            IntStream.range(0, count()).boxed().collect(toMap(names::entry, each -> sizes[each])),
            pageSpans);
    int[] groupOfService = new int[count()];
    Arrays.setAll(groupOfService, service -> services.groupOf(names.entry(service)));
    int[][] groups =
        Arrays.stream(services.spanCounts()).mapToObj(int[]::new).toArray(int[][]::new);
    int[] filled = new int[groups.length];
    for (int row : rows) {
      int group = groupOfService[serviceOfRow[row]];
      groups[group][filled[group]++] = row;
    }
    return List.of(groups);
  }
}
