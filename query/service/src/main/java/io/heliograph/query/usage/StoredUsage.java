package io.heliograph.query.usage;

import com.google.common.collect.Comparators;
import io.heliograph.api.v1.AttributeUsage;
import io.heliograph.api.v1.GetUsageResponse;
import io.heliograph.api.v1.MetricUsage;
import io.heliograph.api.v1.ServiceUsage;
import io.heliograph.api.v1.SignalUsage;
import io.heliograph.api.v1.UnreadMetrics;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.query.filter.AttributeKeyMessages;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.tracestore.catalogue.OperationSeries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Combines the stores' usage reports for a time range. Confined to one thread. */
final class StoredUsage {

  private static final Comparator<ServiceUsage> LARGEST_SERVICE =
      Comparator.comparingLong((ServiceUsage one) -> -sum(one.getSignalsList()).getSizeBytes())
          .thenComparingLong(one -> -sum(one.getSignalsList()).getItemCount())
          .thenComparing(ServiceUsage::getService);
  private static final Comparator<AttributeUsage> LARGEST_ATTRIBUTE =
      Comparator.comparingLong((AttributeUsage one) -> -one.getSizeBytes())
          .thenComparingLong(one -> -one.getRawBytes())
          .thenComparing(AttributeUsage::getKey)
          .thenComparing(AttributeUsage::getLevel);
  private static final Comparator<MetricUsage> LARGEST_METRIC =
      Comparator.comparingLong((MetricUsage one) -> -one.getSizeBytes())
          .thenComparingLong(one -> -one.getSeriesCount())
          .thenComparing(MetricUsage::getName);

  private final int limit;
  private final GetUsageResponse.Builder response = GetUsageResponse.newBuilder();
  private final Map<String, ServiceUsage.Builder> services = new HashMap<>();
  private final List<AttributeUsage> attributes = new ArrayList<>();
  private final Set<String> estimates = new LinkedHashSet<>();
  private final Set<Warning> warnings = new LinkedHashSet<>();

  /**
   * @param limit the maximum length of each list
   */
  StoredUsage(int limit) {
    this.limit = limit;
  }

  void addTraces(PageUsage usage, List<OperationSeries> rollups) {
    GroupUsage operations = GroupUsage.ofOperations(usage, rollups);
    response
        .addAllOperations(operations.largestOperations(limit))
        .setOperationCount(operations.count());
    add(Signal.TRACES.label(), usage, operations.isCounted());
  }

  void addLogs(PageUsage usage, List<MessagePattern> summaries) {
    GroupUsage patterns = GroupUsage.ofPatterns(usage, summaries);
    response
        .addAllLogPatterns(patterns.largestPatterns(limit))
        .setLogPatternCount(patterns.count());
    add(Signal.LOGS.label(), usage, patterns.isCounted());
  }

  /** Most servers get no profiles, so they are listed only if there are any. */
  void addProfiles(PageUsage usage) {
    if (usage.services().stream().anyMatch(service -> service.rows() > 0)) {
      SignalUsage all = add(Signal.PROFILES.label(), usage);
      if (all.getSizeBytes() > 0 && usage.sampledPages() < usage.pages()) {
        estimates.add(
            "Bytes per service for profiles are extrapolated from %d of %d pages."
                .formatted(usage.sampledPages(), usage.pages()));
      }
      noteCutAndSampledPages(all, usage);
    }
    warnings.addAll(usage.warnings());
  }

  private SignalUsage add(String signal, PageUsage usage) {
    List<SignalUsage> parts = new ArrayList<>();
    for (PageUsage.OfService service : usage.services()) {
      parts.add(add(service.name(), signal(signal, service.rows(), service.sizeBytes(), 0)));
    }
    SignalUsage all = sum(parts).setSignal(signal).build();
    response.addSignals(all);
    attributes.addAll(
        usage.attributes().stream()
            .map(attribute -> attribute(signal, attribute))
            .collect(Comparators.least(limit, LARGEST_ATTRIBUTE)));
    return all;
  }

  private void add(String signal, PageUsage usage, boolean areGroupsCounted) {
    SignalUsage all = add(signal, usage);
    if (all.getSizeBytes() > 0) {
      estimates.add(
          "Spans and log records are compressed together in pages. The bytes of a service,"
              + " operation or pattern are estimated from how well its values compress.");
    }
    if (usage.measuredPages() < usage.pages()) {
      estimates.add(
          "Item sizes%s for %s are extrapolated from %d of %d pages."
              .formatted(
                  areGroupsCounted ? "" : ", and counts by operation or pattern,",
                  signal,
                  usage.measuredPages(),
                  usage.pages()));
    }
    noteCutAndSampledPages(all, usage);
    warnings.addAll(usage.warnings());
  }

  private void noteCutAndSampledPages(SignalUsage all, PageUsage usage) {
    String signal = all.getSignal();
    if (usage.isCut() && all.getSizeBytes() > 0) {
      estimates.add(
          "Pages of %s that are partly in the range are prorated by item count.".formatted(signal));
    }
    if (usage.sampledPages() < usage.pages()) {
      estimates.add(
          "Bytes per attribute for %s are extrapolated from %d of %d pages."
              .formatted(signal, usage.sampledPages(), usage.pages()));
    }
  }

  private static AttributeUsage attribute(String signal, PageUsage.OfAttribute attribute) {
    return AttributeUsage.newBuilder()
        .setSignal(signal)
        .setLevel(AttributeKeyMessages.level(attribute.level()))
        .setKey(attribute.key())
        .setSizeBytes(attribute.sizeBytes())
        .setRawBytes(attribute.rawBytes())
        .build();
  }

  void add(SeriesUsage usage) {
    List<SignalUsage> parts = new ArrayList<>();
    usage.services().forEach((name, amount) -> parts.add(add(name, signal(amount))));
    SignalUsage all = sum(parts).setSignal(Signal.METRICS.label()).build();
    response
        .addSignals(all)
        .setUnreadMetrics(unread(usage))
        .addAllMetrics(largest(usage.metrics(), usage.composite()))
        .setMetricCount(usage.metrics().size());
    if (all.getSizeBytes() > 0) {
      estimates.add("The index size of a metric block is split equally between its series.");
    }
    if (usage.isCut()) {
      estimates.add(
          "Points and bytes of series that are partly in the range are prorated by time.");
    }
    if (!usage.knowsReads()) {
      warnings.add(
          Warning.other("cannot list unused metrics: too many distinct metrics were queried"));
    }
    warnings.addAll(usage.warnings());
  }

  private UnreadMetrics unread(SeriesUsage usage) {
    Map<String, SeriesUsage.Amount> metrics = usage.unread();
    SignalUsage all = sum(metrics.values().stream().map(StoredUsage::signal).toList()).build();
    return UnreadMetrics.newBuilder()
        .setMetricCount(metrics.size())
        .setSeriesCount(all.getSeriesCount())
        .setSizeBytes(all.getSizeBytes())
        .addAllMetrics(largest(metrics, usage.composite()))
        .build();
  }

  private List<MetricUsage> largest(
      Map<String, SeriesUsage.Amount> metrics, Set<String> composite) {
    return metrics.entrySet().stream()
        .map(metric ->
            MetricUsage.newBuilder()
                .setName(metric.getKey())
                .setSeriesCount(metric.getValue().series())
                .setPointCount(metric.getValue().points())
                .setSizeBytes(metric.getValue().sizeBytes())
                .setFilter(RuleFilters.metric(metric.getKey(), composite.contains(metric.getKey())))
                .build())
        .collect(Comparators.least(limit, LARGEST_METRIC));
  }

  /** Adds usage to a service. An empty name counts as the unknown service. */
  private SignalUsage add(String service, SignalUsage usage) {
    ServiceUsage.Builder known =
        services.computeIfAbsent(
            service.isEmpty() ? PageUsage.UNKNOWN_SERVICE : service,
            name -> ServiceUsage.newBuilder().setService(name));
    int last = known.getSignalsCount() - 1;
    if (last >= 0 && known.getSignals(last).getSignal().equals(usage.getSignal())) {
      known.setSignals(
          last, sum(List.of(known.getSignals(last), usage)).setSignal(usage.getSignal()));
    } else {
      known.addSignals(usage);
    }
    return usage;
  }

  private static SignalUsage signal(SeriesUsage.Amount amount) {
    return signal(Signal.METRICS.label(), amount.points(), amount.sizeBytes(), amount.series());
  }

  static SignalUsage signal(String signal, long items, long sizeBytes, long series) {
    return SignalUsage.newBuilder()
        .setSignal(signal)
        .setItemCount(items)
        .setSizeBytes(sizeBytes)
        .setSeriesCount(series)
        .build();
  }

  private static SignalUsage.Builder sum(List<SignalUsage> parts) {
    SignalUsage.Builder sum = SignalUsage.newBuilder();
    for (SignalUsage part : parts) {
      sum.setItemCount(sum.getItemCount() + part.getItemCount())
          .setSizeBytes(sum.getSizeBytes() + part.getSizeBytes())
          .setSeriesCount(sum.getSeriesCount() + part.getSeriesCount());
    }
    return sum;
  }

  List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  /** Called once, after all usage has been added. */
  GetUsageResponse.Builder finish() {
    attributes.sort(LARGEST_ATTRIBUTE);
    return response
        .setServiceCount(services.size())
        .addAllServices(
            services.values().stream()
                .map(StoredUsage::withFilters)
                .collect(Comparators.least(limit, LARGEST_SERVICE)))
        .addAllAttributes(attributes)
        .addAllEstimates(estimates);
  }

  private static ServiceUsage withFilters(ServiceUsage.Builder service) {
    for (SignalUsage.Builder signal : service.getSignalsBuilderList()) {
      signal.setFilter(
          RuleFilters.service(Signal.ofLabel(signal.getSignal()), service.getService()));
    }
    return service.build();
  }
}
