package io.heliograph.metricstore;

import com.google.common.collect.Iterables;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.state.BlockVerifier;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A store with one finished day of two services' points, in one block. */
final class EvictedDay {

  static final String TENANT = "tenant";
  static final byte[] TRACE = Spans.id(1, 1);
  static final long HOUR = Duration.ofHours(1).toNanos();

  final FileObjects objects;
  final StoreHarness harness;
  final long begin;
  FaultFileSystem files = FaultFileSystem.create();

  EvictedDay() {
    this(new FileObjects(), false, Runnable::run);
  }

  /**
   * @param isRestless whether it makes extra checkpoints, which change its files and sequence
   *     numbers
   */
  EvictedDay(FileObjects objects, boolean isRestless, Executor background) {
    this.objects = objects;
    harness = new StoreHarness(StoreHarness.CONFIG, this::directory, background, objects);
    begin = harness.clock.unixNanos();
    for (int i = 0; i < 3; i++) {
      for (String service : List.of("a", "b")) {
        send(service, harness.clock.unixNanos(), i);
        for (int more = 0; isRestless && more < 5; more++) {
          store().checkpoint();
        }
      }
      pass(Duration.ofHours(3));
    }
    pass(Duration.ofDays(1));
  }

  Path directory() {
    return files.path("/metrics");
  }

  MetricStore store() {
    return harness.store();
  }

  void send(String service, long time, double value) {
    harness.send(
        TENANT, Points.gauge(service, "m", Points.withExemplar(Points.point(time, value), TRACE)));
  }

  /** Advances the log time and runs compaction. */
  void pass(Duration time) {
    harness.pass(time);
    store().checkpoint();
  }

  /** Advances the clock by a minute without frames. */
  void idle() {
    harness.clock.advance(Duration.ofMinutes(1));
    harness.tick();
  }

  CompletableFuture<DeletedSeries> delete(String service) {
    Filter filter = Filter.equal(Field.intrinsic("service"), Value.of(service));
    return harness.delete(TENANT, filter, 0, Long.MAX_VALUE);
  }

  List<SealedUnit> units() {
    return store().sealedStore().sealed();
  }

  /** The store's only unit. */
  SealedUnit unit() {
    return Iterables.getOnlyElement(units());
  }

  /** Returns the updated unit. */
  SealedUnit evict() {
    objects.evict(store(), unit());
    return unit();
  }

  Manifest manifest() {
    return new ManifestFile(directory()).read();
  }

  /** The warnings of a read of all data. */
  List<Warning> warnings() {
    return StoreHarness.read(store(), TENANT, StoreHarness.everything(), new PointModel())
        .statistics()
        .warnings();
  }

  List<String> corruptions() {
    List<String> corruptions = new ArrayList<>();
    int ignored = BlockVerifier.verify(directory(), corruptions::add);
    return corruptions;
  }
}
