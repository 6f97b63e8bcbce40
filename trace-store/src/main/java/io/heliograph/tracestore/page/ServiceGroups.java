package io.heliograph.tracestore.page;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which services share a page. A service that fills half a page has a group of its own. The
 * others share groups of up to one page, in the order of their names, because services with similar
 * names tend to have the same attributes and traces.
 *
 * <p>For example, with pages of 100 spans, the services a (30 spans), b (250), c (40), d (20) and e
 * (20) give the groups [a, c, d], [b] and [e].
 *
 * @param groupOfService the groups are numbered from 0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ServiceGroups(Map<Bytes, Integer> groupOfService, int[] spanCounts) {

  /**
   * @param spans the number of spans of each service
   */
  public static ServiceGroups of(Map<Bytes, Integer> spans, int pageSpans) {
    Map<Bytes, Integer> groups = new HashMap<>();
    int[] sizes = new int[spans.size()];
    int count = 0;
    int shared = -1;
    for (Map.Entry<Bytes, Integer> service :
        spans.entrySet().stream().sorted(Map.Entry.comparingByKey()).toList()) {
      boolean isAlone = 2L * service.getValue() >= pageSpans;
      if (!isAlone && (shared < 0 || sizes[shared] + service.getValue() > pageSpans)) {
        shared = count++;
      }
      int group = isAlone ? count++ : shared;
      groups.put(service.getKey(), group);
      sizes[group] += service.getValue();
    }
    return new ServiceGroups(groups, Arrays.copyOf(sizes, count));
  }

  public int groupOf(Bytes service) {
    return requireNonNull(groupOfService.get(service));
  }
}
