package io.heliograph.testkit.hostile;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Generates hostile requests for all query languages and APIs. Confined to one thread. */
public final class HostileRequests {

  private HostileRequests() {}

  /** Returns {@code count} requests. A hundred are enough to include every kind. */
  public static List<HostileRequest> some(SplittableRandom random, int count) {
    List<List<Supplier<HostileRequest>>> languages =
        List.of(
            new HostilePromql(random).kinds(),
            new HostileLogql(random).kinds(),
            new HostileTraceql(random).kinds(),
            new HostileFilters(random).kinds());
    List<HostileRequest> requests = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<Supplier<HostileRequest>> kinds = languages.get(i % languages.size());
      requests.add(kinds.get(i / languages.size() % kinds.size()).get());
    }
    return requests;
  }

  /** Returns a live tail with an expensive filter. Its response never ends. */
  public static HostileRequest tail(SplittableRandom random) {
    String expression = HostileRequest.quoted(HostileExpressions.any(random));
    return HostileRequest.call(
        "tail",
        "LogService/TailLogs",
        "{\"filter\":{\"text\":{\"mode\":\"MODE_REGEX\",\"text\":" + expression + "}}}");
  }

  /** Unix seconds. */
  static long now() {
    return System.currentTimeMillis() / 1_000;
  }
}
