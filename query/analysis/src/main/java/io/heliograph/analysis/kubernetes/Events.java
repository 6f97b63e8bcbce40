package io.heliograph.analysis.kubernetes;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.heliograph.api.v1.KubernetesCondition.Kind;
import io.heliograph.api.v1.KubernetesEvent;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.LogSearch;
import io.heliograph.logindex.body.ClusterEvent;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The recent Kubernetes events of some workloads. Most healthy pods have warnings too, so an event
 * only explains a status, and never makes a running pod abnormal. Immutable.
 */
public final class Events {
  static final Events NONE = new Events(List.of());

  /** The API server keeps events for this long. */
  private static final long RANGE_NANOS = Duration.ofHours(1).toNanos();

  /** An event can precede the first sample of its pod by this much. */
  private static final long LEAD_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int RECORDS_PER_WORKLOAD = 500;
  private static final Pattern PULL_FAILURE =
      Pattern.compile(
          "ErrImage|ImagePullBackOff|InvalidImageName|^(Failed to pull|Back-off pulling) image");

  private record Event(ObjectKey object, KubernetesEvent message) {}

  private final ListMultimap<String, Event> byName;

  private Events(List<Event> newestFirst) {
    this.byName = Multimaps.index(newestFirst, one -> one.object.name());
  }

  /** Each workload has its own search, so that the events of one do not displace another's. */
  static Events read(
      Logs logs, Call call, Collection<String> workloads, long time, Collection<Warning> warnings) {
    TimeRange range = TimeRange.closed(Math.max(0, time - RANGE_NANOS), time);
    List<Event> events = new ArrayList<>();
    for (String workload : workloads) {
      LogSearchResult found =
          logs.search(call, LogSearch.newest(range, filter(workload), RECORDS_PER_WORKLOAD));
      warnings.addAll(found.statistics().warnings());
      for (var entry : found.batch().entries()) {
        byte[] resource = found.batch().resources().get(entry.resource()).message().unsafeArray();
        ClusterEvent.of(entry.message().unsafeArray(), resource)
            .ifPresent(one -> events.add(event(one, resource, entry.orderUnixNanos())));
      }
    }
    events.sort(Comparator.comparingLong(one -> -one.message.getTimeUnixNano()));
    return new Events(events);
  }

  /** With the receiver k8s_objects, only the body names the object. */
  private static Filter filter(String workload) {
    String words =
        workload.length() < PodNames.PREFIX_LENGTH_MAX
            ? workload
            : PodNames.parent(PodNames.prefix(workload));
    return Filter.or(
        PodNames.filter(Field.attribute(Level.RESOURCE, "k8s.object.name"), List.of(workload)),
        Filter.and(
            Filter.equal(Field.attribute(Level.ITEM, "k8s.resource.name"), Value.of("events")),
            new Filter.Phrase(LogFields.BODY, words)));
  }

  private static Event event(ClusterEvent event, byte[] resource, long time) {
    return new Event(
        new ObjectKey(
            event.kind(),
            StatusSeries.strings(resource).apply("k8s.cluster.name"),
            event.namespace(),
            event.name()),
        KubernetesEvent.newBuilder()
            .setTimeUnixNano(time)
            .setWarning(event.isWarning())
            .setReason(event.reason())
            .setMessage(event.message())
            .setObjectKind(event.kind())
            .setObjectName(event.name())
            .build());
  }

  /** Newest first. Omits those of an earlier pod with the same name. */
  List<KubernetesEvent> of(ObjectStatus pod) {
    return byName.get(pod.key.name()).stream()
        .filter(one ->
            one.object.kind().equals(ObjectKey.POD)
                && one.object.mayBeIn(pod.key.cluster(), pod.key.namespace()))
        .map(Event::message)
        .filter(one -> one.getTimeUnixNano() >= pod.first - LEAD_NANOS)
        .toList();
  }

  /** The latest occurrence of each event of some workloads and their pods, newest first. */
  public List<KubernetesEvent> of(List<WorkloadStatus> workloads) {
    Map<List<Object>, KubernetesEvent> latest = new HashMap<>();
    byName.values().stream()
        .filter(one -> workloads.stream().anyMatch(workload -> concerns(one.object, workload)))
        .forEach(
            one -> latest.putIfAbsent(List.of(one.object, one.message.getMessage()), one.message));
    return latest.values().stream()
        .sorted(
            Comparator.comparingLong(KubernetesEvent::getTimeUnixNano)
                .reversed()
                .thenComparing(KubernetesEvent::getObjectName)
                .thenComparing(KubernetesEvent::getMessage))
        .toList();
  }

  private static boolean concerns(ObjectKey object, WorkloadStatus workload) {
    ObjectKey key = workload.key();
    return object.mayBeIn(key.cluster(), key.namespace())
        && switch (object.kind()) {
          case ObjectKey.POD -> workload.owns(object.name());
          case ObjectKey.REPLICA_SET -> PodNames.parent(object.name()).equals(key.name());
          default -> object.name().equals(key.name());
        };
  }

  /** Why a pod is pending, by its latest event. Each new attempt to pull an image is skipped. */
  static Optional<Kind> pendingKind(List<KubernetesEvent> events, long time) {
    for (KubernetesEvent event : events) {
      if (event.getTimeUnixNano() > time || event.getReason().equals("Pulling")) {
        continue;
      }
      if (PULL_FAILURE.matcher(event.getMessage()).find()) {
        return Optional.of(Kind.KIND_IMAGE_PULL_FAILED);
      }
      return switch (event.getReason()) {
        case "FailedScheduling" -> Optional.of(Kind.KIND_UNSCHEDULABLE);
        // The Collector has no metrics for init containers.
        case "BackOff" -> Optional.of(Kind.KIND_CRASH_LOOP);
        default -> Optional.empty();
      };
    }
    return Optional.empty();
  }

  /** The latest warning that says more than the status, unlike "Error: ErrImagePull". */
  static Optional<String> warning(List<KubernetesEvent> events, long since) {
    return events.stream()
        .filter(one ->
            one.getWarning()
                && one.getTimeUnixNano() >= since
                && !Set.of("BackOff", "NodeNotReady").contains(one.getReason()))
        .map(KubernetesEvent::getMessage)
        .filter(message -> !message.matches("Error: \\w+"))
        .findFirst();
  }
}
