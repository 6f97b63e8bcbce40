package io.heliograph.detection.detector;

import com.google.common.math.Quantiles;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.OperationModel;
import io.heliograph.detection.model.ResourceModel;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's services. Passes each step's counts to their monitors, and keeps the number of
 * monitors within the limit.
 */
final class Services {

  /** An operation is removed after this long without calls. */
  private static final long FORGET_SECONDS = 28 * 86_400;

  /**
   * A fleet with 8,000 operations has about 15,000 calls, callers, instances and error patterns.
   */
  private static final long MONITORS_PER_OPERATION = 3;

  /** Both in the order in which they were first seen. */
  private final Map<String, ServiceDetector> services = new LinkedHashMap<>();

  private final Map<Operation, OperationModel> operations = new LinkedHashMap<>();

  private final WaitingOperations waiting = new WaitingOperations();
  private int operationsOmitted;

  /** The number of monitors other than operations. Valid during {@link #count}. */
  private int monitors;

  /** The memory that further monitors may take. Valid during {@link #count}. */
  private long freeBytes;

  Collection<ServiceDetector> all() {
    return services.values();
  }

  Stream<ServiceDetector> withOperations() {
    return all().stream().filter(service -> !service.operations().isEmpty());
  }

  @Nullable ServiceDetector find(String name) {
    return services.get(name);
  }

  /** The recent traffic of the median service, relative to its baseline; at most 1. */
  double medianLevel() {
    double[] levels =
        withOperations().mapToDouble(one -> OperationModel.recentLevel(one.operations())).toArray();
    return levels.length == 0 ? 1 : Math.min(1, Quantiles.median().computeInPlace(levels));
  }

  /** The number of operations in the last step that were dropped because of the limit. */
  int operationsOmitted() {
    return operationsOmitted;
  }

  List<LimitUse> limitUses(String tenant, int maxOperations, long unixSeconds) {
    long others = all().stream().mapToLong(one -> one.models().monitors().all().size()).sum();
    List<LimitUse> uses = new ArrayList<>();
    uses.add(DetectorLimits.OPERATIONS.ofTenant(tenant, operations.size(), maxOperations));
    uses.add(
        DetectorLimits.MONITORS.ofTenant(tenant, others, MONITORS_PER_OPERATION * maxOperations));
    Limit perService = DetectorLimits.MONITORS.perService();
    all().stream()
        .map(one ->
            perService
                .ofTenant(
                    tenant, one.models().monitors().busyCount(unixSeconds), Monitors.MONITORS_MAX)
                .by(one.name()))
        .filter(use -> use.used() > 0)
        .max(Comparator.comparingLong(LimitUse::used))
        .ifPresent(uses::add);
    return uses;
  }

  /** The memory of all monitors once they are trained. */
  long sizeBytes() {
    return (long) operations.size() * Monitor.sizeBytes(Operation.NONE)
        + all().stream().mapToLong(one -> one.models().monitors().sizeBytes()).sum();
  }

  /**
   * Adds a step's observations, and returns the number of its spans.
   *
   * @param maxMonitors the maximum number of operations, which also limits the other monitors
   * @param maxBytes the {@link #sizeBytes} above which no monitor is added
   */
  long count(Step step, int maxMonitors, long maxBytes) {
    freeBytes = maxBytes - sizeBytes();
    long now = step.unixSeconds();
    operationsOmitted = 0;
    monitors = 0;
    all().forEach(service -> monitors += service.models().monitors().all().size());
    long spans = 0;
    for (Step.Counts counts : step.counts()) {
      Operation.Role role = counts.operation().role();
      boolean isSpans = role == Operation.Role.SPANS;
      spans += isSpans ? counts.spans() : 0;
      Monitor monitor =
          isSpans
              ? operation(counts, now, maxMonitors)
              : monitor(counts.operation(), now, maxMonitors);
      if (monitor != null) {
        monitor.count(counts);
        if (!counts.durations().isEmpty() || role == Operation.Role.ERROR_PATTERN) {
          service(counts.operation()).models().markPatternsAvailable(now);
        }
      }
    }
    for (Step.Usage usage : step.usages()) {
      if (monitor(usage.resource(), now, maxMonitors) instanceof ResourceModel resource) {
        resource.measure(now, usage.share());
      }
    }
    for (Step.Deploy deploy : step.deploys()) {
      ServiceDetector service = find(deploy.service());
      if (service != null) {
        service.deploy(deploy.version(), now);
      }
    }
    return spans;
  }

  private ServiceDetector service(Operation operation) {
    return services.computeIfAbsent(operation.service(), ServiceDetector::new);
  }

  private @Nullable Monitor operation(Step.Counts counts, long unixSeconds, int maxMonitors) {
    OperationModel operation = operations.get(counts.operation());
    if (operation != null) {
      return operation;
    }
    if (operations.size() >= maxMonitors
        || !fits(counts.operation())
        || waiting.wasEvicted(counts.operation())) {
      operationsOmitted++;
      waiting.count(counts);
      return null;
    }
    freeBytes -= Monitor.sizeBytes(counts.operation());
    operation = new OperationModel(counts.operation(), unixSeconds);
    operations.put(counts.operation(), operation);
    service(counts.operation()).operations().add(operation);
    return operation;
  }

  private @Nullable Monitor monitor(Operation operation, long unixSeconds, int maxMonitors) {
    ServiceDetector service = find(operation.service());
    Monitor known = service == null ? null : service.models().monitors().find(operation);
    if (known != null) {
      return known;
    }
    boolean mayGrow = monitors < MONITORS_PER_OPERATION * maxMonitors && fits(operation);
    if (!mayGrow && service == null) {
      return null;
    }
    ServiceModels models = service(operation).models();
    int before = models.monitors().all().size();
    Monitor monitor = models.monitors().add(operation, unixSeconds, mayGrow);
    int added = models.monitors().all().size() - before;
    monitors += added;
    freeBytes -= (long) added * Monitor.sizeBytes(operation);
    return monitor;
  }

  private boolean fits(Operation operation) {
    return Monitor.sizeBytes(operation) <= freeBytes;
  }

  /** Evicts idle operations for busier ones that wait, and returns the services that are gone. */
  List<ServiceDetector> makeRoom(long unixSeconds) {
    List<Operation> displaced = waiting.displaced(unixSeconds, operations.values());
    displaced.forEach(this::remove);
    return displaced.isEmpty() ? List.of() : removeEmpty();
  }

  /** Removes monitors that have long had no data, and returns the services that are gone. */
  List<ServiceDetector> forget(long unixSeconds) {
    operations.values().stream()
        .filter(operation -> operation.lastUnixSeconds() < unixSeconds - FORGET_SECONDS)
        .map(OperationModel::operation)
        .toList()
        .forEach(this::remove);
    all().forEach(service -> service.models().monitors().forget(unixSeconds));
    return removeEmpty();
  }

  /** Removes some services, and returns them. */
  List<ServiceDetector> remove(Predicate<String> names) {
    List<ServiceDetector> removed = all().stream().filter(one -> names.test(one.name())).toList();
    for (ServiceDetector service : removed) {
      service.operations().forEach(one -> operations.remove(one.operation()));
      services.remove(service.name());
    }
    return removed;
  }

  private void remove(Operation operation) {
    service(operation).operations().remove(operations.remove(operation));
  }

  private List<ServiceDetector> removeEmpty() {
    List<ServiceDetector> empty = all().stream().filter(one -> one.models().isEmpty()).toList();
    empty.forEach(service -> services.remove(service.name()));
    return empty;
  }

  /** Whether a call has a monitor, or any other part belongs to a known service. */
  boolean isMonitored(Operation operation) {
    ServiceDetector service = find(operation.service());
    return service != null
        && (operation.role() != Operation.Role.CALL
            || service.models().monitors().find(operation) != null);
  }

  /** The baseline traffic of an operation; 0 if it has none. */
  double callsPerSecond(Operation operation) {
    OperationModel model = operations.get(operation);
    return model == null ? 0 : model.baselineCalls() / Step.SECONDS;
  }

  void add(ServiceDetector service) {
    services.put(service.name(), service);
    service.operations().forEach(one -> operations.put(one.operation(), one));
  }

  /** Replaces the models of a known service with those of another detector of the same name. */
  void retrain(ServiceDetector learned, int maxMonitors) {
    ServiceDetector known = find(learned.name());
    if (known != null) {
      known.operations().forEach(old -> operations.remove(old.operation()));
      known.retrain(learned, maxMonitors - operations.size());
      add(known);
    }
  }

  /** Transfers the count that precedes the other parts of a detector's state. */
  void transferOmitted(State state) {
    operationsOmitted = state.of(operationsOmitted);
  }

  void transfer(State state) {
    waiting.transfer(state);
    state.all(all(), () -> new ServiceDetector(""), one -> one.transfer(state)).forEach(this::add);
  }
}
