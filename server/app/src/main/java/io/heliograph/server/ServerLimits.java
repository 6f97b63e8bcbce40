package io.heliograph.server;

import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.server.telemetry.Published;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Polls the use of this server's limits, for the API and for a metric. Thread-safe. */
final class ServerLimits implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration STALE_AGE = Duration.ofMinutes(1);

  /** 600 tenants with 30 limits each would add 18,000 series, nearly all of them close to zero. */
  private static final double EXPORTED_RATIO_MIN = 0.5;

  /** The fullest use of each limit and tenant at one time. */
  record Measurement(List<LimitUse> uses, long nanoTime) {

    Measurement {
      uses = fullest(uses, use -> List.of(use.limit().name(), use.tenant()));
    }

    /** The fullest tenant of each limit, and all others that may soon need an alert. */
    List<LimitUse> exported() {
      return Stream.concat(
              fullest(uses, use -> use.limit().name()).stream(),
              uses.stream().filter(use -> use.ratio() >= EXPORTED_RATIO_MIN))
          .distinct()
          .toList();
    }

    ListLimitsResponse of(String tenant, long nowNanoTime) {
      ListLimitsResponse.Builder response = ListLimitsResponse.newBuilder();
      Duration age = Duration.ofNanos(nowNanoTime - nanoTime);
      if (uses.isEmpty()) {
        response.addWarnings(
            "the server has not measured its limits yet; repeat the request in 10 s");
      } else if (age.compareTo(STALE_AGE) > 0) {
        response.addWarnings(
            "the figures are %d s old, because a store is busy or failing; see the server log"
                .formatted(age.toSeconds()));
      }
      for (LimitUse use : uses) {
        if (use.tenant().isEmpty() || use.tenant().equals(tenant)) {
          response
              .addLimitsBuilder()
              .setName(use.limit().name())
              .setTitle(use.limit().title())
              .setEffect(use.limit().effect())
              .setUsed(use.used())
              .setMax(use.max())
              .setSubject(use.used() == 0 ? "" : use.subject())
              .setIsShared(use.tenant().isEmpty());
        }
      }
      return response.build();
    }

    private static List<LimitUse> fullest(List<LimitUse> uses, Function<LimitUse, Object> key) {
      BinaryOperator<LimitUse> fuller =
          BinaryOperator.maxBy(Comparator.comparingDouble(LimitUse::ratio));
      Map<Object, LimitUse> byKey = new HashMap<>();
      uses.forEach(use -> byKey.merge(key.apply(use), use, fuller));
      return List.copyOf(byKey.values());
    }
  }

  private final List<LimitSource> sources = new CopyOnWriteArrayList<>();
  private final Published<Measurement> latest = Published.start("limits", INTERVAL, this::measure);

  void add(LimitSource source) {
    sources.add(source);
  }

  private Measurement measure() {
    return new Measurement(
        sources.stream().flatMap(source -> source.limitUses().stream()).toList(),
        System.nanoTime());
  }

  /** The limits of a tenant and those that all tenants share, in no order. Never blocks. */
  ListLimitsResponse of(String tenant) {
    return latest.get().of(tenant, System.nanoTime());
  }

  void register(Meter meter) {
    meter
        .gaugeBuilder("heliograph.limit.used_ratio")
        .setDescription("Used share of a limit, for its fullest tenant and all that use half of it")
        .buildWithCallback(gauge ->
            latest.get().exported().forEach(use -> gauge.record(use.ratio(), labels(use))));
  }

  private static Attributes labels(LimitUse use) {
    var labels = Attributes.builder().put("limit", use.limit().name());
    return (use.tenant().isEmpty() ? labels : labels.put("tenant", use.tenant())).build();
  }

  @Override
  public void close() {
    latest.close();
  }
}
