package io.heliograph.demo.platform;

import static io.opentelemetry.api.common.AttributeKey.stringKey;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.sdk.common.Clock;
import java.util.function.Consumer;

/**
 * Simulates the metrics of a host or pod, under the names that the OpenTelemetry Collector uses.
 * All values are functions of the name and the simulated time.
 *
 * <p>Thread-safe, because metric readers observe it.
 */
final class Machine {
  private static final int CORES = 16;
  private static final double MEMORY_BYTES = 64e9;
  private static final double DISK_BYTES = 900e9;
  private static final double POD_CORES_LIMIT = 2;
  private static final double POD_MEMORY_LIMIT_BYTES = 1e9;

  /** The relative amplitude of the load. */
  private static final double SWING = 0.3;

  private final Clock clock;
  private final long startUnixNanos;
  private final double meanLoad;
  private final double radiansPerSecond;

  Machine(String name, Clock clock) {
    int variant = Math.floorMod(name.hashCode() * 3, 7);
    this.clock = clock;
    this.startUnixNanos = clock.now();
    this.meanLoad = 0.15 + 0.07 * variant;
    this.radiansPerSecond = 2 * Math.PI / (170 + 40 * variant);
  }

  void reportAsHost(Meter meter) {
    counter(
        meter,
        "system.cpu.time",
        "s",
        seconds -> {
          seconds.record(CORES * work(), state("user"));
          seconds.record(CORES * (upSeconds() - work()), state("idle"));
        });
    gauge(meter, "system.memory.usage", "By", bytes -> split(bytes, MEMORY_BYTES, memoryShare()));
    gauge(
        meter, "system.filesystem.usage", "By", bytes -> split(bytes, DISK_BYTES, 1.6 * meanLoad));
    counter(
        meter,
        "system.disk.io",
        "By",
        bytes -> {
          bytes.record(2e6 * work(), traffic("nvme0n1", "read"));
          bytes.record(30e6 * work(), traffic("nvme0n1", "write"));
        });
    counter(meter, "system.network.io", "By", bytes -> network(bytes, 40e6));
  }

  void reportAsPod(Meter meter) {
    gauge(meter, "k8s.pod.cpu.usage", "{cpu}", cores -> cores.record(POD_CORES_LIMIT * load()));
    gauge(meter, "k8s.pod.cpu_limit_utilization", "1", share -> share.record(load()));
    gauge(
        meter,
        "k8s.pod.memory.working_set",
        "By",
        bytes -> bytes.record(POD_MEMORY_LIMIT_BYTES * memoryShare()));
    gauge(meter, "k8s.pod.memory_limit_utilization", "1", share -> share.record(memoryShare()));
    gauge(meter, "k8s.pod.filesystem.usage", "By", bytes -> bytes.record(2e8 * meanLoad));
    counter(meter, "k8s.pod.network.io", "By", bytes -> network(bytes, 1e6));
  }

  private void network(ObservableDoubleMeasurement bytes, double bytesPerSecondMax) {
    bytes.record(bytesPerSecondMax * work(), traffic("eth0", "receive"));
    bytes.record(0.6 * bytesPerSecondMax * work(), traffic("eth0", "transmit"));
  }

  private static void split(ObservableDoubleMeasurement bytes, double total, double usedShare) {
    bytes.record(total * usedShare, state("used"));
    bytes.record(total * (1 - usedShare), state("free"));
  }

  private double memoryShare() {
    return 0.2 + meanLoad + 0.1 * load();
  }

  /** The share of the CPU in use now. */
  private double load() {
    return meanLoad * (1 + SWING * Math.sin(radiansPerSecond * upSeconds()));
  }

  /** The integral of the load since the start, in seconds. */
  private double work() {
    double seconds = upSeconds();
    return meanLoad
        * (seconds + SWING * (1 - Math.cos(radiansPerSecond * seconds)) / radiansPerSecond);
  }

  private double upSeconds() {
    return (clock.now() - startUnixNanos) / 1e9;
  }

  private static Attributes state(String state) {
    return Attributes.of(stringKey("state"), state);
  }

  private static Attributes traffic(String device, String direction) {
    return Attributes.of(stringKey("device"), device, stringKey("direction"), direction);
  }

  private static void gauge(
      Meter meter, String name, String unit, Consumer<ObservableDoubleMeasurement> observer) {
    meter.gaugeBuilder(name).setUnit(unit).buildWithCallback(observer);
  }

  private static void counter(
      Meter meter, String name, String unit, Consumer<ObservableDoubleMeasurement> observer) {
    meter.counterBuilder(name).ofDoubles().setUnit(unit).buildWithCallback(observer);
  }
}
