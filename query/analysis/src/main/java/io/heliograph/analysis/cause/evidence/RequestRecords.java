package io.heliograph.analysis.cause.evidence;

import static java.util.Objects.requireNonNull;

import io.heliograph.analysis.cause.sample.RangeSample;
import io.heliograph.analysis.cause.sample.SampledRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Assigns log records to the requests that wrote them, by span ID. If a service's records have no
 * span IDs, a request that ran alone in the service gets the records logged while it ran.
 */
final class RequestRecords {

  /** Many loggers truncate timestamps to milliseconds. */
  private static final long PRECISION_NANOS = 1_000_000;

  private final RangeSample sample;
  private final IdentityHashMap<ServiceRequest, List<SampledRecord>> assigned =
      new IdentityHashMap<>();

  /**
   * @param requests all requests of the sample
   */
  RequestRecords(List<ServiceRequest> requests, RangeSample sample) {
    this.sample = sample;
    Map<String, List<SampledRecord>> byService =
        sample.logs().all().records().stream()
            .collect(Collectors.groupingBy(SampledRecord::service));
    requests.stream()
        .collect(Collectors.groupingBy(request -> request.entry().service()))
        .forEach(
            (service, matching) -> assign(matching, byService.getOrDefault(service, List.of())));
  }

  /** The requests whose records are all known, each with its log statements as steps. */
  List<Execution> executions(List<ServiceRequest> requests, Map<String, LogStatements> statements) {
    return requests.stream()
        .filter(this::isKnown)
        .map(request -> new Execution(request.entry(), steps(request, statements)))
        .toList();
  }

  /** A service without any record is skipped, because its logs may be missing or late. */
  private void assign(List<ServiceRequest> requests, List<SampledRecord> records) {
    if (records.stream().anyMatch(record -> record.spanId() != 0)) {
      assignById(requests, records);
    } else if (!records.isEmpty() && sample.spans().share() == 1) {
      assignByTime(requests, records);
    }
  }

  private void assignById(List<ServiceRequest> requests, List<SampledRecord> records) {
    Map<Long, List<SampledRecord>> bySpan =
        records.stream().collect(Collectors.groupingBy(SampledRecord::spanId));
    for (ServiceRequest request : requests) {
      List<SampledRecord> matching = new ArrayList<>();
      request
          .spans()
          .forEach(node -> matching.addAll(bySpan.getOrDefault(node.span.id(), List.of())));
      assigned.put(request, matching);
    }
  }

  private void assignByTime(List<ServiceRequest> requests, List<SampledRecord> records) {
    NavigableMap<Long, List<SampledRecord>> byTime =
        records.stream()
            .collect(
                Collectors.groupingBy(SampledRecord::unixNanos, TreeMap::new, Collectors.toList()));
    List<ServiceRequest> inOrder =
        requests.stream().sorted(Comparator.comparingLong(RequestRecords::start)).toList();
    long busyUntil = Long.MIN_VALUE;
    for (int i = 0; i < inOrder.size(); i++) {
      ServiceRequest request = inOrder.get(i);
      long next = i + 1 < inOrder.size() ? start(inOrder.get(i + 1)) : Long.MAX_VALUE;
      if (busyUntil < start(request) && end(request) < next) {
        assigned.put(
            request,
            byTime.subMap(start(request), true, end(request), true).values().stream()
                .flatMap(List::stream)
                .toList());
      }
      busyUntil = Math.max(busyUntil, end(request));
    }
  }

  private static long start(ServiceRequest request) {
    return request.startUnixNanos() - PRECISION_NANOS;
  }

  private static long end(ServiceRequest request) {
    return request.entry().span.endUnixNanos();
  }

  private boolean isKnown(ServiceRequest request) {
    return assigned.containsKey(request)
        && sample.logs().all().slices().covers(start(request), end(request));
  }

  private List<SpanStep> steps(ServiceRequest request, Map<String, LogStatements> statements) {
    LogStatements serviceStatements = requireNonNull(statements.get(request.entry().service()));
    List<SpanStep> steps = new ArrayList<>();
    requireNonNull(assigned.get(request))
        .forEach(record -> steps.addAll(serviceStatements.of(record)));
    return steps;
  }
}
