package io.heliograph.metricstore.index;

import io.heliograph.storage.filter.Filter;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Resource filters compiled for one index. All series of a resource match the same filters, so each
 * resource is tested once. Confined to one thread; valid for as long as a {@link SeriesFilter}.
 */
public final class ResourceFilters {

  private final SeriesIndex index;

  /** Numbers of the filters that match, by the resource's ordinal; null if none does. */
  private final int[][] matching;

  private final PartSet resources;

  public ResourceFilters(List<Filter> filters, SeriesIndex index) {
    this.index = index;
    List<SeriesCondition> conditions =
        filters.stream().map(new FilterCompiler(index)::compile).toList();
    matching = new int[index.partCount(PartKind.RESOURCE)][];
    resources = new PartSet(index);
    int[] found = new int[conditions.size()];
    for (int resource = 0; resource < matching.length; resource++) {
      int count = 0;
      for (int filter = 0; filter < found.length; filter++) {
        if (conditions.get(filter).matches(0, resource, 0, 0)) {
          found[count++] = filter;
        }
      }
      if (count > 0) {
        matching[resource] = Arrays.copyOf(found, count);
        resources.add(PartKind.RESOURCE, resource);
      }
    }
  }

  /** Visits the series that match any filter, in ascending order of number. */
  public void forEach(IntConsumer visitor) {
    CandidateSeries candidates = new CandidateSeries(index);
    candidates.require(resources);
    candidates.find().series().forEach(visitor);
  }

  /** The numbers of the filters that match a visited series. */
  public int[] matching(int series) {
    return matching[index.ordinal(PartKind.RESOURCE, series)];
  }
}
