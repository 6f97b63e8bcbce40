package io.heliograph.analysis.profile;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.profilestore.query.ProfiledProcess;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Convention;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes and times that the profiles of a service cover, and the rule that finds their
 * spans.
 *
 * <p>A profiler and a tracer in one process rarely send the same resource. For example, one has
 * {@code pod=api-1}, and the other {@code k8s.pod.name=api-1}. Spans therefore belong to a process
 * if one of their names is among its names, and no attribute such as the version differs.
 *
 * @param isByName if false, names are ignored, so that the spans of any instance count
 */
record Coverage(String service, List<Profiled> processes, boolean isByName) {
  private static final List<String> INSTANCE_KEYS =
      List.of(
          "service.instance.id",
          "k8s.pod.name",
          "k8s.pod.uid",
          "container.id",
          "pod",
          "pod_name",
          "instance");
  private static final List<String> HOST_KEYS = List.of("host.name", "hostname", "host");

  /**
   * Other attributes, such as the runtime's version, are spelled differently by different agents.
   */
  private static final Set<String> COMPARED_KEYS =
      ImmutableSet.<String>builder()
          .add(
              "service.version",
              ServiceId.NAMESPACE,
              "k8s.namespace.name",
              "k8s.cluster.name",
              "process.pid")
          .addAll(Convention.ENVIRONMENT.keys())
          .build();

  /**
   * @param names those of its instance, or else of its host; empty if it has neither
   * @param attributes those that its spans must not contradict
   */
  record Profiled(
      Set<String> names,
      Map<String, String> attributes,
      boolean isSelected,
      List<TimeRange> intervals) {}

  /**
   * @param selected the spans that the selected processes may have recorded while they were
   *     profiled
   * @param others the same for the processes that the filter excludes
   */
  record Rows(RowSet selected, RowSet others) {}

  static Coverage of(Selection selection, List<ProfiledProcess> processes, Readings readings) {
    Set<String> keys = new HashSet<>(COMPARED_KEYS);
    Filter.forEachField(selection.filter(), field -> keys.add(field.name()));
    List<Profiled> all = new ArrayList<>();
    for (ProfiledProcess process : processes) {
      Map<String, String> attributes = attributes(process.resource().unsafeArray());
      Set<String> instances = values(attributes, INSTANCE_KEYS);
      Set<String> names = instances.isEmpty() ? values(attributes, HOST_KEYS) : instances;
      attributes.keySet().retainAll(keys);
      all.add(
          new Profiled(
              names,
              attributes,
              process.isSelected(),
              union(readings.intervals(process.resource()))));
    }
    return new Coverage(
        selection.service(),
        all,
        all.stream().anyMatch(one -> one.isSelected && !one.names.isEmpty()));
  }

  Coverage withoutNames() {
    return new Coverage(service, processes, false);
  }

  List<Profiled> selected() {
    return processes.stream().filter(Profiled::isSelected).toList();
  }

  /** The times at which any selected process was profiled, in order. */
  List<TimeRange> intervals() {
    return union(selected().stream().flatMap(one -> one.intervals.stream()).toList());
  }

  /** The sum over the selected processes. */
  double seconds() {
    return selected().stream().mapToDouble(one -> nanos(one.intervals)).sum() / 1e9;
  }

  static double nanos(List<TimeRange> intervals) {
    return union(intervals).stream()
        .mapToDouble(one -> (double) (one.endUnixNanos() - one.startUnixNanos()))
        .sum();
  }

  private static List<TimeRange> union(List<TimeRange> intervals) {
    return times(intervals.stream()).asRanges().stream()
        .map(one -> new TimeRange(one.lowerEndpoint(), one.upperEndpoint()))
        .toList();
  }

  private static RangeSet<Long> times(Stream<TimeRange> intervals) {
    return TreeRangeSet.create(
        intervals.map(one -> Range.closedOpen(one.startUnixNanos(), one.endUnixNanos())).toList());
  }

  private static Set<String> values(Map<String, String> attributes, List<String> keys) {
    return keys.stream()
        .map(key -> attributes.getOrDefault(key, ""))
        .filter(value -> !value.isEmpty())
        .collect(Collectors.toSet());
  }

  /** The strings and integers of a resource, as text. Pyroscope's labels are always text. */
  private static Map<String, String> attributes(byte[] resource) {
    Map<String, String> attributes = new HashMap<>();
    AttributesView all =
        new AttributesView()
            .wrapValues(new OriginEntry().wrap(resource, resource.length).message());
    for (int i = 0; i < all.size(); i++) {
      String key = all.at(i).key().utf8();
      AnyValueView value = all.at(i).value();
      switch (value.type()) {
        case STRING -> attributes.putIfAbsent(key, value.content().utf8());
        case INT -> attributes.putIfAbsent(key, Long.toString(value.intValue()));
        default -> {}
      }
    }
    return attributes;
  }

  /** Applies the rule to pages of spans. Confined to one thread at a time. */
  final class Matcher {
    private static final int INTERVAL_BYTES = 160;

    private record Times(RangeSet<Long> selected, RangeSet<Long> others) {}

    private final SearchBudget budget;
    private final Map<Bytes, Times> byResource = new HashMap<>();
    private final Map<List<Integer>, Times> byProcesses = new HashMap<>();
    private final Set<Set<String>> instances = new HashSet<>();

    Matcher(SearchBudget budget) {
      this.budget = budget;
    }

    /** The spans of the service. */
    RowSet ofService(SpanPage page) {
      String[] namespaces = page.attributes(Level.RESOURCE).firstStrings(ServiceId.NAMESPACE);
      BytesColumn names = page.services();
      return page.resources()
          .in(
              RowSet.all(names.count())
                  .where(row ->
                      new ServiceId(namespaces[row], names.at(row).utf8()).isSelectedBy(service)));
    }

    Rows match(SpanPage page, RowSet among) {
      Rows rows = new Rows(RowSet.none(among.size()), RowSet.none(among.size()));
      @Nullable Times[] ofResources = new Times[page.services().count()];
      LongColumn resources = page.resources();
      LongColumn starts = page.starts();
      OriginEncoder origins = page.origins();
      for (int row = among.next(0); row >= 0; row = among.next(row + 1)) {
        int resource = (int) resources.at(row);
        Times times = ofResources[resource];
        if (times == null) {
          times =
              byResource.computeIfAbsent(Bytes.copyOf(origins.resource(resource)), this::timesOf);
          ofResources[resource] = times;
        }
        if (times.selected.contains(starts.at(row))) {
          rows.selected.add(row);
        }
        if (times.others.contains(starts.at(row))) {
          rows.others.add(row);
        }
      }
      return rows;
    }

    /** The names of each instance whose spans may be those of a selected process. */
    Set<Set<String>> instances() {
      return instances;
    }

    private Times timesOf(Bytes resource) {
      budget.checkTime();
      budget.reserve(INTERVAL_BYTES + 2L * resource.length());
      Map<String, String> attributes = attributes(resource.unsafeArray());
      Set<String> names =
          Set.copyOf(Sets.union(values(attributes, INSTANCE_KEYS), values(attributes, HOST_KEYS)));
      List<Integer> matching =
          IntStream.range(0, processes.size())
              .filter(i -> matches(processes.get(i), names, attributes))
              .boxed()
              .toList();
      Times times =
          byProcesses.computeIfAbsent(
              matching, _ -> new Times(timesOf(matching, true), timesOf(matching, false)));
      if (!times.selected.isEmpty()) {
        instances.add(names);
      }
      return times;
    }

    private RangeSet<Long> timesOf(List<Integer> matching, boolean isSelected) {
      RangeSet<Long> times =
          times(
              matching.stream()
                  .map(processes::get)
                  .filter(one -> one.isSelected == isSelected)
                  .flatMap(one -> one.intervals.stream()));
      budget.reserve((long) INTERVAL_BYTES * times.asRanges().size());
      return times;
    }

    private boolean matches(Profiled process, Set<String> names, Map<String, String> attributes) {
      return (!isByName || !Collections.disjoint(process.names, names))
          && process.attributes.entrySet().stream()
              .allMatch(one ->
                  one.getValue().equals(attributes.getOrDefault(one.getKey(), one.getValue())));
    }
  }
}
