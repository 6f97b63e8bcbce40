package io.heliograph.analysis.host;

import static io.heliograph.analysis.host.HostMeasure.CPU_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.DISK_READ;
import static io.heliograph.analysis.host.HostMeasure.DISK_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.DISK_WRITE;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_BYTES;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.NETWORK_RECEIVE;
import static io.heliograph.analysis.host.HostMeasure.NETWORK_TRANSMIT;
import static io.heliograph.analysis.host.HostPromql.eitherLabel;
import static io.heliograph.analysis.host.HostPromql.neitherLabel;
import static io.heliograph.analysis.host.HostPromql.share;

import io.heliograph.analysis.host.HostSource.Label;
import io.heliograph.wire.Convention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The measures in the metrics {@code system.*}, of the Collector's host metrics receiver or of an
 * SDK. Attributes are matched under the names of both the receiver and the semantic conventions.
 */
final class SystemQueries {

  static final String IDLE = "idle|wait|iowait";

  /** File systems in memory, and images, which are always full. */
  static final String VIRTUAL_FILE_SYSTEMS = "(dev)?tmpfs|ramfs|squashfs|erofs|iso9660";

  /** The suffixes of a name with a unit and without one. */
  private static final List<String> BYTES = List.of("_bytes", "");

  private static final List<String> CPU_TIMES =
      List.of("system_cpu_time_seconds_total", "system_cpu_time_total");

  private static final String[] CORE = Convention.CPU_NUMBER.labels();
  private static final String[] CPU_STATE = Convention.CPU_MODE.labels();
  private static final String[] MEMORY_STATE = Convention.MEMORY_STATE.labels();
  private static final String[] FILE_STATE = Convention.FILESYSTEM_STATE.labels();
  private static final String[] MOUNT = Convention.FILESYSTEM_MOUNTPOINT.labels();
  private static final String[] DISK = Convention.DEVICE.labels();
  private static final String[] INTERFACE = Convention.NETWORK_INTERFACE.labels();

  private SystemQueries() {}

  /** Reads one series per reporter, and a short range of one core for those without memory. */
  static String lastSeen(HostPromql all, Duration range) {
    HostPromql q =
        all.groupedBy(Label.CLUSTER, Label.NODE, Label.HOST, Label.POD, Label.ZONE, "job");
    Stream<String> memory =
        BYTES.stream()
            .map(unit ->
                q.lastSeen(range, "system_memory_usage" + unit, eitherLabel("used", MEMORY_STATE)));
    Stream<String> cpu =
        CPU_TIMES.stream()
            .map(metric ->
                q.lastSeen(
                    HostPromql.LOOKBACK,
                    metric,
                    eitherLabel("idle", CPU_STATE),
                    eitherLabel("cpu0|0|1", CORE)));
    return String.join(" or ", Stream.concat(memory, cpu).map(q::max).toList());
  }

  static List<MeasureQuery> ofHost(HostPromql q) {
    List<MeasureQuery> queries = new ArrayList<>(ofKernel(q));
    for (String unit : BYTES) {
      queries.add(fileSystems(q.perLibrary().and(MOUNT), "system_filesystem_usage" + unit));
      queries.addAll(interfaces(q, "system_network_io" + unit + "_total"));
    }
    return queries;
  }

  /** The measures that are the same inside a container. */
  static List<MeasureQuery> ofKernel(HostPromql q) {
    List<MeasureQuery> queries = new ArrayList<>();
    CPU_TIMES.forEach(metric -> queries.addAll(cpu(q.perLibrary(), metric)));
    for (String unit : BYTES) {
      queries.addAll(memory(q.perLibrary(), unit));
      queries.addAll(disks(q, DISK_READ, unit, "read"));
      queries.addAll(disks(q, DISK_WRITE, unit, "write"));
    }
    return queries;
  }

  private static List<MeasureQuery> cpu(HostPromql q, String metric) {
    return Stream.concat(
            Stream.of(CORE).map(core -> cpuOfCores(q, metric, core, CPU_STATE)),
            Stream.of(cpuOfTotals(q, metric, CORE, CPU_STATE)))
        .toList();
  }

  /** Each core has one second per second, so only the idle states are read. */
  static MeasureQuery cpuOfCores(HostPromql q, String metric, String core, String... state) {
    String idle =
        q.and(core).and(state).max(q.rate(metric, core + "!=\"\"", eitherLabel(IDLE, state)));
    return MeasureQuery.of(
        CPU_UTILIZATION, "clamp_min(1 - %s, 0)".formatted(q.avg(q.and(core).sum(idle))));
  }

  /** For a reporter that adds the cores, whose number is then unknown. */
  static MeasureQuery cpuOfTotals(HostPromql q, String metric, String[] core, String... state) {
    String isTotal = eitherLabel("", core);
    return MeasureQuery.of(
        CPU_UTILIZATION,
        share(
            q.sum(q.and(state).max(q.rate(metric, isTotal, neitherLabel(IDLE, state)))),
            q.sum(q.and(state).max(q.rate(metric, isTotal, eitherLabel(IDLE, state))))));
  }

  private static List<MeasureQuery> memory(HostPromql q, String unit) {
    String usage = "system_memory_usage" + unit;
    String used = q.max(q.level(usage, eitherLabel("used", MEMORY_STATE)));
    String available = q.max(q.level(usage, eitherLabel("available", MEMORY_STATE)));
    // The states overlap, so their sum only approximates the total.
    String unused =
        q.sum(
            q.and(MEMORY_STATE)
                .max(q.level(usage, eitherLabel("free|cached|buffer(s|ed)", MEMORY_STATE))));
    return List.of(
        MeasureQuery.of(MEMORY_BYTES, used),
        MeasureQuery.of(
            MEMORY_UTILIZATION, used + " / " + q.max(q.level("system_memory_limit" + unit))),
        MeasureQuery.of(MEMORY_UTILIZATION, share(used, unused)),
        MeasureQuery.of(MEMORY_UTILIZATION, share(used, available)));
  }

  /** As {@code df} does, this leaves out the space that is reserved for the superuser. */
  private static MeasureQuery fileSystems(HostPromql q, String metric) {
    String isWritable =
        neitherLabel(VIRTUAL_FILE_SYSTEMS, Convention.FILESYSTEM_TYPE.labels())
            + ", "
            + neitherLabel("ro(,.*)?", Convention.FILESYSTEM_MODE.labels());
    return MeasureQuery.highest(
        DISK_UTILIZATION,
        share(
            q.max(q.level(metric, isWritable, eitherLabel("used", FILE_STATE))),
            q.max(q.level(metric, isWritable, eitherLabel("free", FILE_STATE)))),
        MOUNT);
  }

  private static List<MeasureQuery> disks(
      HostPromql q, HostMeasure measure, String unit, String direction) {
    String metric = "system_disk_io" + unit + "_total";
    String ofDirection = eitherLabel(direction, Convention.DISK_DIRECTION.labels());
    return DeviceKind.DISK.traffic(
        q, measure, devices -> q.rate(metric, ofDirection, devices), DISK);
  }

  /** The traffic in both directions, from a counter that has the direction as an attribute. */
  static List<MeasureQuery> interfaces(HostPromql q, String metric) {
    List<MeasureQuery> queries = new ArrayList<>();
    for (HostMeasure measure : List.of(NETWORK_RECEIVE, NETWORK_TRANSMIT)) {
      String ofDirection =
          eitherLabel(
              measure == NETWORK_RECEIVE ? "receive" : "transmit",
              Convention.NETWORK_DIRECTION.labels());
      queries.addAll(
          DeviceKind.INTERFACE.traffic(
              q, measure, devices -> q.rate(metric, ofDirection, devices), INTERFACE));
    }
    return queries;
  }
}
