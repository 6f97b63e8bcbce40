package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpTruth;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * 500 tenants ingest while 32 clients query and the warm-up runs, in a server that has 2 GiB and
 * sees 64, 16 or 2 processors. Each run takes minutes, so the test runs only in the long form.
 */
@EnabledIfSystemProperty(named = Rounds.PROPERTY, matches = "true")
@EnabledOnOs(OS.LINUX)
@Timeout(3_600)
class ManyTenantsIT {

  private static final int TENANTS = 500;
  private static final int QUERY_CLIENTS = 32;
  private static final int ROUNDS = 2;
  private static final int TRACES_PER_REQUEST = 30;
  private static final int RECORDS_PER_SERVICE = 40;
  private static final long MEMORY_MIB = 2_048;

  private record DiskPerItem(double spanBytes, double recordBytes) {}

  @TempDir private Path directory;

  @Test
  void server_losesNothing_andItsMemoryAndDiskDoNotFollowTheProcessors() throws Exception {
    QuickJava java = QuickJava.open(directory.resolve("java"));
    Map<String, DiskPerItem> disks = new HashMap<>();
    for (String processors :
        System.getProperty("heliograph.test.processors", "64,16,2").split(",", -1)) {
      disks.put(processors, run(java, processors));
    }

    DiskPerItem onTwo = disks.get("2");
    if (onTwo != null) {
      for (DiskPerItem disk : disks.values()) {
        assertThat(disk.spanBytes).isCloseTo(onTwo.spanBytes, withinPercentage(10));
        assertThat(disk.recordBytes).isCloseTo(onTwo.recordBytes, withinPercentage(10));
      }
    }
  }

  private DiskPerItem run(QuickJava java, String processors) throws Exception {
    Path data = directory.resolve(processors);
    Map<String, String> settings =
        Map.of("max-tenants", "" + TENANTS, "ingest-log.segment-size", "128MiB");
    OtlpTruth truth = new OtlpTruth(Seeds.random("ManyTenantsIT"), ServerIT.nowUnixNanos());
    try (ServerProcess server = new ServerProcess(java, data, directory, settings)) {
      server.start(
          "-XX:ActiveProcessorCount=" + processors,
          "-XX:MaxRAM=2g",
          "-Xmx1g",
          "-Xms64m",
          // The launcher sets these for such a container.
          "-XX:CICompilerCount=4",
          "-XX:InlineSmallCode=700",
          "-XX:FreqInlineSize=120",
          "-XX:MaxInlineLevel=8",
          "-XX:TieredStopAtLevel=4",
          "-XX:+ExitOnOutOfMemoryError",
          "-da");
      server.awaitReady();
      String name = processors + " processors, ";
      try (TenantTraffic traffic = new TenantTraffic(server, TENANTS)) {
        traffic.startQueries(QUERY_CLIENTS);
        for (int round = 1; round <= ROUNDS; round++) {
          ExportTraceServiceRequest.Builder traces = ExportTraceServiceRequest.newBuilder();
          Stream.generate(truth::trace).limit(TRACES_PER_REQUEST).forEach(traces::mergeFrom);
          traffic.sendForAll(traces.build(), truth.logs(RECORDS_PER_SERVICE), truth.metrics(round));
          await().atMost(Duration.ofMinutes(10)).pollInSameThread().until(traffic::flush);
        }
        // Under constant load, it waits for two minutes.
        await("the warm-up")
            .atMost(Duration.ofMinutes(10))
            .until(() ->
                Files.exists(data.resolve("warm-up")) || server.output().contains("warm-up ended"));
        traffic.stopQueries();
        traffic.queryAllTenants(QUERY_CLIENTS);
        Tally.note(name + "queries", traffic.successfulQueries());
        Tally.note(name + "rejected or failed queries", traffic.failedQueries());
        Tally.note(name + "peak anonymous MiB", traffic.peakAnonymousMib());
        Tally.note(name + "peak threads", traffic.peakThreads());
        assertThat(traffic.successfulQueries()).isGreaterThan(traffic.failedQueries());
        assertThat(traffic.peakAnonymousMib()).isLessThan(MEMORY_MIB);
        for (int tenant = 0; tenant < TENANTS; tenant++) {
          requireAllItems(traffic.status(tenant), truth);
        }
      }

      assertThat(server.output()).doesNotContain("frame dropped");
      long spans = (long) TENANTS * truth.spans().size();
      long records = (long) TENANTS * truth.records(_ -> true).size();
      long traceBytes = sizeBytes(data.resolve("traces"));
      long logBytes = sizeBytes(data.resolve("logs"));
      Tally.note(name + "bytes of " + spans + " spans", traceBytes);
      Tally.note(name + "bytes of " + records + " log records", logBytes);
      return new DiskPerItem(
          (double) traceBytes / (double) spans, (double) logBytes / (double) records);
    }
  }

  /** The metric store also has the points of span metrics. */
  private static void requireAllItems(GetStatusResponse status, OtlpTruth truth) {
    Map<String, Long> items = new HashMap<>();
    for (StoreStatus store : status.getStoresList()) {
      items.put(store.getSignal(), store.getItemCount());
    }
    assertThat(items)
        .containsEntry("traces", (long) truth.spans().size())
        .containsEntry("logs", (long) truth.records(_ -> true).size());
    assertThat(items.get("metrics")).isGreaterThanOrEqualTo(truth.points().size());
  }

  private static long sizeBytes(Path store) throws IOException {
    try (Stream<Path> files = Files.walk(store)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
