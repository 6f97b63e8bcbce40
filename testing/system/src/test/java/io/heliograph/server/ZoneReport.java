package io.heliograph.server;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the zone soak test's timings against their limits and renders a report. Confined to one
 * thread.
 */
final class ZoneReport {

  /** A column of the table. */
  enum Moment {
    KAFKA("Kafka accepts"),
    WRITE("write"),
    WRITE_AT_ALL("write at each server"),
    PLAIN_READ("plain read"),
    STRONG_READ("strong read"),
    LEASE("lease"),
    UNREADY("503 `/readyz`"),
    LEFT_OUT("503 `/readyz/queries`"),
    REJOINED("rejoined"),
    PAUSE_AT_RETURN("pause at return");

    final String title;

    Moment(String title) {
      this.title = title;
    }
  }

  /**
   * One fault.
   *
   * @param roles the roles of the processes that the fault affected
   */
  record Row(String fault, List<String> roles, Map<Moment, Duration> moments) {

    String line() {
      return Stream.of(Moment.values())
          .map(moment ->
              Optional.ofNullable(moments.get(moment)).map(ZoneReport::seconds).orElse(""))
          .collect(joining(" | ", "| " + fault + " | " + String.join(", ", roles) + " | ", " |"));
    }
  }

  /**
   * The guaranteed limits. Operations that write to the log are timed from when Kafka accepts
   * writes.
   */
  private record Limit(Moment moment, boolean isAfterKafka, int seconds) {

    Optional<Duration> of(Row row) {
      Duration from =
          isAfterKafka ? row.moments().getOrDefault(Moment.KAFKA, Duration.ZERO) : Duration.ZERO;
      return Optional.ofNullable(row.moments().get(moment)).map(time -> time.minus(from));
    }

    String text() {
      return moment.title + (isAfterKafka ? ", after Kafka accepts" : ", after the fault");
    }
  }

  private static final List<Limit> LIMITS =
      List.of(
          new Limit(Moment.WRITE, true, 15),
          new Limit(Moment.WRITE_AT_ALL, true, 15),
          new Limit(Moment.PLAIN_READ, false, 5),
          new Limit(Moment.STRONG_READ, true, 15),
          new Limit(Moment.LEASE, true, 15));

  private final List<Row> rows = new ArrayList<>();

  void add(Row row) {
    rows.add(row);
  }

  static String header() {
    return Stream.of(Moment.values())
            .map(moment -> moment.title)
            .collect(joining(" | ", "| fault | hit | ", " |\n|"))
        + "---|".repeat(Moment.values().length + 2);
  }

  /** The limits that were not kept. */
  List<String> misses() {
    return LIMITS.stream()
        .filter(limit ->
            longest(limit).filter(time -> time.toMillis() > limit.seconds() * 1000L).isPresent())
        .map(Limit::text)
        .toList();
  }

  private Optional<Duration> longest(Limit limit) {
    return rows.stream().flatMap(row -> limit.of(row).stream()).max(Comparator.naturalOrder());
  }

  /**
   * For a run whose items have been checked.
   *
   * @param run rows of a table of two columns
   */
  String page(String run, Map<String, String> brokerSettings, long acknowledgedItems) {
    return """
    # Soak: three zones

    Written by `./heliograph soak --zones-only`. Each zone is a network namespace with a Kafka node
    (broker and controller) and a server with its default settings; all share one machine. The topic has
    three replicas, two of which must be in sync. A zone that is cut off keeps running and its packets
    vanish; a kill is a SIGKILL, a pause a SIGSTOP. Before an emptied server starts, the topic's records
    are deleted, so it has to fetch.

    The load is light: ten small export requests and eight queries a second. A balancer sends to the zone
    that will be hit, and leaves a server out 2 s after its last good health check. A client in each zone
    also writes to that zone's server, cut off or not. A request that is not acknowledged is not sent again.

    | | |
    |---|---|
    %s
    %s

    | faults | items acknowledged | lost | found twice | servers that answer differently |
    |---|---|---|---|---|
    | %d | %d | 0 | 0 | 0 |

    | seconds until | longest | limit |
    |---|---|---|
    %s

    ## Each fault

    %s
    %s

    Times are seconds. Up to "strong read" they run from the fault to the success after which there is no
    gap of more than 2 s; clients try every 0.25 to 0.5 s, so such a time means no interruption.

    | column | meaning |
    |---|---|
    | hit | the holder of the lease; the partition's leader or a follower; Kafka's active controller |
    | Kafka accepts | a plain producer with `acks=all` and time-outs of 0.5 s writes to the same partition |
    | write, plain read, strong read | through the balancer; a strong read writes a mark, so it needs Kafka |
    | write at each server | the slowest of the servers that were not hit acknowledges |
    | lease | from the fault until a server that was not hit reports a new holder; a claim needs Kafka |
    | 503 | from the fault until the server that is cut off says so inside its zone; it acknowledges nothing |
    | rejoined | from the end of the fault until every server is ready, acknowledges and answers a strong read, and all replicas are in sync |
    | pause at return | the longest gap between acknowledgements through the balancer meanwhile |
    """
        .formatted(
            run,
            brokerSettings.entrySet().stream()
                .map(setting -> "| `" + setting.getKey() + "` | " + setting.getValue() + " |")
                .collect(joining("\n")),
            rows.size(),
            acknowledgedItems,
            LIMITS.stream().map(this::line).collect(joining("\n")),
            header(),
            rows.stream().map(Row::line).collect(joining("\n")));
  }

  private String line(Limit limit) {
    return "| %s | %s | %d%s |"
        .formatted(
            limit.text(),
            longest(limit).map(ZoneReport::seconds).orElse(""),
            limit.seconds(),
            misses().contains(limit.text()) ? ", missed" : "");
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0);
  }
}
