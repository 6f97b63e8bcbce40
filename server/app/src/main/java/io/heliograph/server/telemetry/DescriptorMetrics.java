package io.heliograph.server.telemetry;

import com.sun.management.UnixOperatingSystemMXBean;
import io.opentelemetry.api.metrics.Meter;
import java.lang.management.ManagementFactory;

/** The file descriptors of the process, under the names that Prometheus's clients use. */
final class DescriptorMetrics {

  private DescriptorMetrics() {}

  static void register(Meter meter) {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      meter
          .gaugeBuilder("process.open_fds")
          .setDescription("Open file descriptors, including connections")
          .ofLongs()
          .buildWithCallback(gauge -> gauge.record(open(system)));
      meter
          .gaugeBuilder("process.max_fds")
          .setDescription("The limit on open file descriptors")
          .ofLongs()
          .buildWithCallback(gauge -> gauge.record(system.getMaxFileDescriptorCount()));
    }
  }

  private static long open(UnixOperatingSystemMXBean system) {
    try {
      return system.getOpenFileDescriptorCount();
    } catch (InternalError e) {
      // Counting needs a descriptor itself, so it fails when all are in use.
      return system.getMaxFileDescriptorCount();
    }
  }
}
