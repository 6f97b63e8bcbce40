package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.page.Bytes;
import io.heliograph.tracestore.catalogue.RedSums.Origin;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.SpanRole;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The rate, errors and duration of the {@linkplain RequestRule requests} of all services.
 *
 * @param services sorted by name
 * @param environments all deployment environments in the range, sorted, also those filtered out
 */
public record ServiceOverview(Listing<ServiceRequests> services, List<String> environments) {

  private static final Comparator<RedKey.Spans> BY_KIND =
      Comparator.comparingInt(RedKey.Spans::kind)
          .thenComparing(RedKey.Spans::role)
          .thenComparing(RedKey.Spans::work);

  public ServiceOverview {
    environments = List.copyOf(environments);
  }

  /**
   * @param sums the result of a {@link RedRequest.ByService}
   */
  static List<ServiceRequests> services(
      Map<RedKey.Spans, SortedMap<Integer, Red>> sums,
      Set<Origin> origins,
      Steps steps,
      LongConsumer memory) {
    Map<Bytes, Map<RedKey.Spans, SortedMap<Integer, Red>>> byService = new TreeMap<>();
    sums.forEach((key, byStep) ->
        byService.computeIfAbsent(key.service(), _ -> new TreeMap<>(BY_KIND)).put(key, byStep));
    Map<Bytes, List<Origin>> originsByService =
        origins.stream().collect(Collectors.groupingBy(Origin::service));
    List<ServiceRequests> services = new ArrayList<>();
    byService.forEach((service, byKey) -> {
      List<String> own = environments(originsByService.getOrDefault(service, List.of()));
      services.add(requests(memory, steps, service.utf8(), byKey, own));
    });
    return services;
  }

  static List<String> environments(Collection<Origin> origins) {
    return origins.stream()
        .map(Origin::environment)
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private static ServiceRequests requests(
      LongConsumer memory,
      Steps steps,
      String service,
      Map<RedKey.Spans, SortedMap<Integer, Red>> byKey,
      List<String> environments) {
    List<RedKey.Spans> requests = RequestRule.select(byKey.keySet());
    Red all = new Red(memory);
    Red total = new Red(memory);
    SortedMap<Integer, Red> byStep = new TreeMap<>();
    byKey.forEach((key, sums) ->
        sums.forEach((step, red) -> {
          all.include(red);
          if (requests.contains(key)) {
            total.include(red);
            byStep.computeIfAbsent(step, _ -> new Red(memory)).include(red);
          }
        }));
    return new ServiceRequests(
        new ServiceCount(service, all.storedSpanCount(), all.storedErrorCount()),
        requests.stream().map(RedKey.Spans::kind).distinct().toList(),
        requests.stream().allMatch(key -> key.role() == SpanRole.RUN),
        total,
        OperationSeries.Step.list(steps, byStep),
        environments);
  }
}
