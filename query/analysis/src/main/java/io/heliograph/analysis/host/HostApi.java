package io.heliograph.analysis.host;

import com.google.common.collect.Lists;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.shard.Shards;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Implements {@code HostService}. Thread-safe. */
public final class HostApi implements BindableService {

  private static final int HOSTS_DEFAULT = 200;
  private static final int HOSTS_MAX = 10_000;
  private static final int STEPS_MAX = 240;
  private static final int TREND_STEPS_MAX = 30;
  private static final long STEP_UNIT_MILLIS = 5_000;
  private static final long RANGE_DEFAULT_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final Comparator<HostEntry> BY_NAME =
      Comparator.comparing(HostEntry::name)
          .thenComparing(HostEntry::namespace)
          .thenComparing(HostEntry::cluster)
          .thenComparing(HostEntry::node);

  private final Shards shards;
  private final AlertQueries queries;
  private final Placements placements;
  private final CallRunner calls;
  private final InstantSource clock;

  private HostApi(QueryContext context) {
    this.shards = context.shards();
    this.queries = new AlertQueries(context.shards(), context.clock());
    this.placements = new Placements(context.shards());
    this.calls = context.calls();
    this.clock = context.clock();
  }

  public static QueryFeature feature() {
    return new QueryFeature(HostApi::new, () -> List.of(Placements.READ));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, HostServiceGrpc.getServiceDescriptor())
        .unary(HostServiceGrpc.getListHostsMethod(), this::list)
        .unary(HostServiceGrpc.getGetHostMethod(), this::get)
        .build();
  }

  private ListHostsResponse list(Call call, ListHostsRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), HOSTS_DEFAULT, HOSTS_MAX);
    Comparator<HostEntry> order = order(request.getOrderBy(), request.getPods());
    MillisRange range = range(request.getRange());
    Set<Warning> warnings = new LinkedHashSet<>();
    HostMetrics metrics = new HostMetrics(queries, call, request.getEnvironment(), warnings);
    Set<Placement> placed = placements.at(call, range.end, request.getEnvironment(), "", warnings);
    SeenTargets seen = metrics.seen(range.start, range.end);
    HostInventory inventory =
        request.getPods()
            ? seen.withAllPods()
            : seen.withPods(SeenTargets.podNames(placed.stream().filter(one -> !one.namesHost())));
    placed.forEach(inventory::addService);
    ServiceNames names = call.scope().services().names().get();
    HostConditions conditions = new HostConditions(shards, call, range.end, warnings);
    conditions.add(inventory, request, names);
    ServiceScope selected = CallScope.filter();
    List<HostEntry> matching =
        (request.getPods() ? inventory.pods() : inventory.hosts())
            .stream()
                .filter(entry -> entry.contains(request.getContains()))
                .filter(entry -> selected.isAll() || entry.runsAnyOf(selected))
                .filter(entry ->
                    request.getService().isEmpty() || entry.runs(request.getService(), names))
                .toList();
    metrics.addUsage(matching, range.end);
    List<HostEntry> listed = matching.stream().sorted(order).limit(limit).toList();
    if (request.getPods() && request.getService().isEmpty()) {
      conditions.complete(inventory, Lists.transform(listed, HostEntry::name));
    }
    if (request.getWithTrends()) {
      int trended = request.getTrendsLimit() > 0 ? request.getTrendsLimit() : limit;
      metrics.addTrends(listed.stream().limit(trended).toList(), range.steps(TREND_STEPS_MAX));
    }
    return ListHostsResponse.newBuilder()
        .addAllHosts(listed.stream().map(HostEntry::toRow).toList())
        .setTotalCount(matching.size())
        .setTimeUnixNano(range.end * NANOS_PER_MILLI)
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private GetHostResponse get(Call call, GetHostRequest request) {
    if (request.getName().isEmpty()) {
      throw ApiErrors.invalid("name", "empty (expected: the name of a host or pod)");
    }
    MillisRange range = range(request.getRange());
    Set<Warning> warnings = new LinkedHashSet<>();
    HostMetrics metrics = new HostMetrics(queries, call, request.getEnvironment(), warnings);
    SeenTargets seen = metrics.seen(range.start, range.end);
    String name = request.getName();
    long time =
        time(request, range, find(seen.withPods(Set.of(name)), request).stream().findFirst());
    Set<Placement> placed = placements.at(call, time, request.getEnvironment(), name, warnings);
    HostInventory inventory = inventory(seen, name, placed);
    if (find(inventory, request).isEmpty()) {
      // Without visible metrics, only its spans and log records show a pod that has ended.
      inventory =
          inventory(
              seen,
              name,
              placements.between(
                  call, range.start, range.end, request.getEnvironment(), name, warnings));
    }
    HostConditions conditions = new HostConditions(shards, call, time, warnings);
    conditions.addNodes(inventory, request.getEnvironment());
    conditions.complete(inventory, List.of(name));
    List<HostEntry> named = find(inventory, request);
    HostEntry host = first(named, request, warnings);
    List<HostEntry> pods = host.isPod() ? List.of() : inventory.podsOn(host);
    conditions.complete(inventory, Lists.transform(pods, HostEntry::name));
    metrics.addUsage(Stream.concat(Stream.of(host), pods.stream()).toList(), time);
    EvaluationSteps steps = range.steps(STEPS_MAX);
    return GetHostResponse.newBuilder()
        .setHost(host.toDetails())
        .setTimeUnixNano(time * NANOS_PER_MILLI)
        .addAllSeries(metrics.series(host, steps))
        .setStartUnixNano(steps.start() * NANOS_PER_MILLI)
        .setStepNanos(steps.interval() * NANOS_PER_MILLI)
        .addAllSameName(named.stream().skip(1).map(HostEntry::toRow).toList())
        .addAllPods(pods.stream().sorted(order("", true)).map(HostEntry::toRow).toList())
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private static HostInventory inventory(SeenTargets seen, String name, Set<Placement> placed) {
    Set<String> podNames = SeenTargets.podNames(placed.stream());
    podNames.add(name);
    seen.podNamesOn(name).forEach(podNames::add);
    HostInventory inventory = seen.withPods(podNames);
    placed.forEach(inventory::addService);
    return inventory;
  }

  /** The hosts, or else the pods, that a request can mean. The most likely one is first. */
  private static List<HostEntry> find(HostInventory inventory, GetHostRequest request) {
    List<HostEntry> hosts =
        request.getPod() ? List.of() : inventory.hosts(request.getCluster(), request.getName());
    List<HostEntry> all =
        hosts.isEmpty()
            ? inventory.pods(request.getCluster(), request.getNamespace(), request.getName())
            : hosts;
    return all.stream()
        .sorted(
            Comparator.<HostEntry, Boolean>comparing(
                    entry -> !entry.namespace().equals(request.getNamespace()))
                .thenComparing(
                    entry -> !entry.node().equals(request.getNode()) || entry.node().isEmpty())
                .thenComparing(BY_NAME))
        .toList();
  }

  private static HostEntry first(
      List<HostEntry> named, GetHostRequest request, Set<Warning> warnings) {
    if (named.isEmpty()) {
      throw ApiErrors.notFound(
          "no host or pod '" + request.getName() + "' in the time range", List.copyOf(warnings));
    }
    List<String> namespaces = named.stream().map(HostEntry::namespace).distinct().toList();
    if (namespaces.size() > 1 && !namespaces.contains(request.getNamespace())) {
      throw ApiErrors.invalid(
          "namespace",
          "missing, and several pods have this name (expected: one of " + namespaces + ")");
    }
    return named.getFirst();
  }

  private static long time(GetHostRequest request, MillisRange range, Optional<HostEntry> host) {
    long requested = request.getTimeUnixNano() / NANOS_PER_MILLI;
    if (requested >= range.start && requested <= range.end) {
      return requested;
    }
    return host.map(HostEntry::lastSeenUnixMillis)
        .filter(seen -> seen <= range.end - HostPromql.LOOKBACK.toMillis())
        .orElse(range.end);
  }

  private static Comparator<HostEntry> order(String key, boolean forPods) {
    if (key.equals("name")) {
      return BY_NAME;
    }
    // Pods have a CPU utilization only if they have a limit, and nodes may report only the cores
    // used.
    Comparator<HostEntry> first =
        key.isEmpty()
            ? Comparator.comparing(HostEntry::isUnready)
                .reversed()
                .thenComparing(
                    highest(forPods ? HostMeasure.CPU_CORES : HostMeasure.CPU_UTILIZATION))
            : highest(measure(key));
    return first.thenComparing(highest(HostMeasure.CPU_CORES)).thenComparing(BY_NAME);
  }

  private static Comparator<HostEntry> highest(HostMeasure measure) {
    return Comparator.<HostEntry>comparingDouble(entry -> entry.usage(measure)).reversed();
  }

  private static HostMeasure measure(String key) {
    List<String> keys = Stream.of(HostMeasure.values()).map(HostMeasure::key).toList();
    return Stream.of(HostMeasure.values())
        .filter(measure -> measure.key().equals(key))
        .findFirst()
        .orElseThrow(() ->
            ApiErrors.invalid(
                "order_by", "'%s' (expected: name, %s)".formatted(key, String.join(", ", keys))));
  }

  private MillisRange range(TimeRange given) {
    long end =
        Math.min(
            ApiConversions.range(given, "range").endUnixNanos() / NANOS_PER_MILLI, clock.millis());
    long start =
        given.getStartUnixNano() == 0
            ? end - RANGE_DEFAULT_MILLIS
            : given.getStartUnixNano() / NANOS_PER_MILLI;
    return new MillisRange(Math.clamp(start, 0, end), end);
  }

  /** Unix milliseconds, both inclusive. */
  private record MillisRange(long start, long end) {

    /** Steps that end with the range, so that the last values equal those in the host list. */
    EvaluationSteps steps(int countMax) {
      long units = Math.max(1, Math.ceilDiv(end - start, countMax * STEP_UNIT_MILLIS));
      long step = units * STEP_UNIT_MILLIS;
      return EvaluationSteps.between(end - (end - start) / step * step, end, step);
    }
  }
}
