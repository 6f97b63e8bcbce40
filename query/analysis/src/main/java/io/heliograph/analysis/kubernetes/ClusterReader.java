package io.heliograph.analysis.kubernetes;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import io.heliograph.api.v1.Workload;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the status of Kubernetes objects within the scope of one call. Confined to its thread. */
public final class ClusterReader {
  public static final ShardMethod SHARD_METHOD = StatusScan.READ;

  /** A condition rests on the samples of this long. */
  private static final long HISTORY_NANOS = Duration.ofMinutes(30).toNanos();

  /** The workloads whose pods are read together. */
  private static final int BATCH_SIZE = 40;

  /** Every read has the nodes, whose samples show up to which time a cluster has reported. */
  private static final Filter NODES = StatusMetric.filter(one -> one.kind().equals(ObjectKey.NODE));

  /**
   * A workload with a lasting fault.
   *
   * @param hasNamesake whether a workload in another namespace has its name
   */
  public record Fault(WorkloadStatus status, Workload message, boolean hasNamesake) {}

  private final Shards shards;
  private final Call call;
  private final Collection<Warning> warnings;

  /**
   * @param warnings receives the reasons why a result is incomplete
   */
  public ClusterReader(Shards shards, Call call, Collection<Warning> warnings) {
    this.shards = shards;
    this.call = call;
    this.warnings = warnings;
  }

  /** The range to read for the conditions at one time. */
  public static TimeRange before(long time) {
    return TimeRange.closed(Math.max(0, time - HISTORY_NANOS), time);
  }

  /** Whether any node or pod has a status. A scope may have only pods. */
  public boolean hasMetrics(long time) {
    return !nodes(time).isEmpty() || !allPods(time).isEmpty();
  }

  public ClusterStatus nodes(long time) {
    return read(List.of(), before(time), false);
  }

  /** All current pods, with only enough of their status to tell which are ready. */
  public ClusterStatus allPods(long time) {
    Set<StatusField> fields = Set.of(StatusField.PHASE, StatusField.NODE, StatusField.READY);
    return read(
        filters(fields),
        TimeRange.closed(Math.max(0, time - ObjectStatus.STALE_NANOS), time),
        false);
  }

  /** The pods with some names. */
  public ClusterStatus pods(Collection<String> names, long time) {
    List<Value> values = names.stream().distinct().map(Value::of).toList();
    return withNeededEvents(
        read(
            StatusMetric.filters(ObjectKey.POD, field -> new Filter.In(field, values)),
            before(time),
            false),
        time);
  }

  /** At least the workloads with some names, and their pods. */
  public ClusterStatus workloads(Collection<String> names, TimeRange range) {
    return read(
        StatusMetric.ALL.stream()
            .map(StatusMetric::kind)
            .distinct()
            .filter(kind -> !kind.equals(ObjectKey.NODE))
            .flatMap(
                kind -> StatusMetric.filters(kind, field -> PodNames.filter(field, names)).stream())
            .toList(),
        range,
        false);
  }

  /**
   * Workloads with only enough of their status to find the rollouts in a range.
   *
   * @param names empty for all
   */
  public List<WorkloadStatus> replicaSets(Collection<String> names, TimeRange range) {
    List<Filter> filters =
        names.isEmpty()
            ? List.of(
                StatusMetric.filter(one ->
                    one.kind().equals(ObjectKey.REPLICA_SET) && one.field() == StatusField.DESIRED))
            : StatusMetric.filters(ObjectKey.REPLICA_SET, field -> PodNames.filter(field, names));
    long start = Math.max(0, range.startUnixNanos() - ObjectStatus.STALE_NANOS);
    return read(filters, new TimeRange(start, range.endUnixNanos()), true).workloads();
  }

  /** Adds the events of some workloads and of their pods. */
  public ClusterStatus withEvents(ClusterStatus status, Collection<String> workloads, long time) {
    return status.with(Events.read(new Logs(shards), call, workloads, time, warnings));
  }

  private ClusterStatus withNeededEvents(ClusterStatus status, long time) {
    List<String> workloads =
        status.pods(time).stream()
            .filter(pod -> pod.needsEvents(time))
            .map(pod -> PodNames.workload(pod.key().name()))
            .distinct()
            .toList();
    return withEvents(status, workloads, time);
  }

  /**
   * Finds all lasting faults. A pod has about 20 series, so this first reads only the counts of
   * replicas and restarts, and then the pods of the few workloads that may have a fault.
   */
  public List<Fault> faults(long time) {
    Set<StatusField> fields =
        Set.of(StatusField.DESIRED, StatusField.AVAILABLE, StatusField.RESTARTS);
    List<WorkloadStatus> all =
        read(filters(fields), before(time), true).workloads().stream()
            .filter(one -> !one.key().kind().isEmpty())
            .toList();
    SetMultimap<String, String> namespaces = HashMultimap.create();
    all.forEach(one -> namespaces.put(one.key().name(), one.key().namespace()));
    List<String> candidates =
        all.stream()
            .filter(one -> mayHaveFault(one, time))
            .map(one -> one.key().name())
            .distinct()
            .toList();
    List<Fault> faults = new ArrayList<>();
    for (List<String> batch : Lists.partition(candidates, BATCH_SIZE)) {
      for (WorkloadStatus one :
          withNeededEvents(workloads(batch, before(time)), time).workloads()) {
        String name = one.key().name();
        if (batch.contains(name)) {
          one.fault(time)
              .ifPresent(
                  found -> faults.add(new Fault(one, found, namespaces.get(name).size() > 1)));
        }
      }
    }
    return faults;
  }

  /** The series that are always 0 were omitted, and with them a container's first restart. */
  private static boolean mayHaveFault(WorkloadStatus workload, long time) {
    return workload.replicas.controllers().stream()
            .anyMatch(one ->
                one.exists(time)
                    && (int) one.of(StatusField.AVAILABLE).value(time)
                        < one.of(StatusField.DESIRED).value(time))
        || workload.pods(time).stream()
            .flatMap(pod -> pod.containers(time).stream())
            .anyMatch(one -> one.restarts().size() >= ContainerStatus.LOOP_RESTARTS - 1);
  }

  private static List<Filter> filters(Set<StatusField> fields) {
    return List.of(
        StatusMetric.filter(
            one -> fields.contains(one.field()) && !one.kind().equals(ObjectKey.NODE)));
  }

  private ClusterStatus read(List<Filter> filters, TimeRange range, boolean omitsZeros) {
    var request =
        new StatusScan.Request(
            new Metrics(shards).owners(call).withUnmergedSpanMetrics().in(range),
            range,
            Stream.concat(Stream.of(NODES), filters.stream()).toList(),
            omitsZeros);
    List<StatusSeries> series = new ArrayList<>();
    for (StatusScan.Found part : shards.all(call, StatusScan.READ, request).values()) {
      series.addAll(part.series());
      warnings.addAll(part.warnings());
    }
    return ClusterStatus.of(series);
  }
}
