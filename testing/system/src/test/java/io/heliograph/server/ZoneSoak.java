package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The part of {@code ./heliograph soak} that has three zones lose their network, brokers and
 * servers under load. It runs in the clients' network namespace of {@code testing/runner/zones.sh}.
 *
 * <p>Arguments: what the namespaces' names begin with, a directory (see {@link Zone}), rounds, the
 * file to write, and the rows that describe the run. {@code -Dheliograph.test.faults} chooses among
 * the {@link ZoneFault}s.
 */
final class ZoneSoak {

  private ZoneSoak() {}

  static void main(String[] arguments) throws Exception {
    // Kafka's clients complain of every fault.
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
    ServedItems items = new ServedItems();
    ZoneReport report = new ZoneReport();
    try (Zones zones = new Zones(arguments[0], Path.of(arguments[1]))) {
      zones.start(items);
      System.out.println(ZoneReport.header());
      for (int round = 0; round < Integer.parseInt(arguments[2]); round++) {
        runRound(zones, report);
      }
      zones.traffic().stop();
      compare(zones, items);
      long acknowledged = items.acknowledgedCount() * NumberedRequests.ITEMS;
      Files.writeString(
          Path.of(arguments[3]), report.page(arguments[4], zones.kafka().settings(), acknowledged));
    }
    assertThat(report.misses()).as("times above their limits").isEmpty();
  }

  private static void runRound(Zones zones, ZoneReport report) throws Exception {
    List<Zone> uncut = new ArrayList<>(zones.all());
    List<Zone> inTurn = new ArrayList<>(zones.all());
    for (ZoneFault fault : faults()) {
      boolean isCut = fault.kind == ZoneFault.Kind.CUT;
      Collections.rotate(inTurn, 1);
      List<Zone> candidates = isCut ? uncut : inTurn;
      Zone holder = zones.holder();
      Zone zone =
          candidates.stream()
              .filter(candidate -> candidate.equals(holder) == fault.isAtHolder)
              .findFirst()
              .orElse(candidates.getFirst());
      if (isCut) {
        uncut.remove(zone);
      }
      ZoneReport.Row row = new ZoneTrial(zones, fault, zone).run();
      System.out.println(row.line());
      report.add(row);
    }
  }

  private static List<ZoneFault> faults() {
    String chosen = System.getProperty("heliograph.test.faults");
    return chosen == null
        ? List.of(ZoneFault.values())
        : List.of(chosen.split(",", -1)).stream().distinct().map(ZoneFault::valueOf).toList();
  }

  /** Every server has each acknowledged item exactly once and returns the same results. */
  private static void compare(Zones zones, ServedItems items) {
    List<List<Object>> answers = new ArrayList<>();
    for (Zone zone : zones.all()) {
      ServerClient client = zones.traffic().inside(zone);
      items.check(client);
      answers.add(
          List.of(
              client.searchTraces(Filter.getDefaultInstance()),
              client.searchLogs(SearchLogsRequest.newBuilder().setLimit(5_000).build()),
              client.series(
                  GetSeriesRequest.newBuilder().setMetric(NumberedRequests.METRIC).build())));
      for (int i = 0; i < answers.getFirst().size(); i++) {
        // Not isEqualTo, which would print megabytes.
        assertThat(answers.getLast().get(i).equals(answers.getFirst().get(i)))
            .as("response %d of %s matches the first zone", i, zone.name())
            .isTrue();
      }
    }
  }
}
