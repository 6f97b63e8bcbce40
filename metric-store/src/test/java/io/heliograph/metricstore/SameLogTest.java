package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.storage.Retention;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two stores consume the same log. One runs undisturbed; the other has little memory, is killed
 * repeatedly, and merges late. Both end with byte-identical sealed blocks.
 */
class SameLogTest {

  private static final int KILLS = Rounds.of(25, 100);
  private static final int FRAMES = 2_500;
  private static final int TENANTS = 3;
  private static final long SPREAD_NANOS = Duration.ofHours(30).toNanos();

  /**
   * Retention keeps about eight of twelve days, or less at the size limit; series exceed their
   * limit.
   */
  private static MetricStoreConfig config(
      Duration checkpointInterval, long headBytes, int maxSeries) {
    return new MetricStoreConfig(
        new Retention(Duration.ofDays(8), 200_000, Map.of(), Map.of("tenant-1", 50_000L)),
        checkpointInterval,
        headBytes,
        maxSeries,
        maxSeries / 5,
        TENANTS,
        Duration.ofHours(1),
        1L << 20);
  }

  static List<IngestFrame> log(SplittableRandom random, boolean hasSpans, int frames) {
    RandomMetrics metrics = RandomMetrics.exact(random);
    RandomFilters filters = new RandomFilters(random);
    VirtualClock clock = new VirtualClock(StoreHarness.START);
    List<IngestFrame> log = new ArrayList<>();
    while (log.size() < frames) {
      clock.advance(
          random.nextInt(40) == 0
              ? Duration.ofMinutes(random.nextInt(400))
              : Duration.ofSeconds(random.nextInt(700)));
      // One more than the limit.
      String tenant = "tenant-" + random.nextInt(TENANTS + 1);
      long now = clock.unixNanos();
      long received = now - random.nextLong(Duration.ofSeconds(5).toNanos());
      if (hasSpans && random.nextBoolean()) {
        log.add(Spans.frame(tenant, received, spans(random, received)));
        continue;
      }
      log.add(
          switch (random.nextInt(40)) {
            case 0, 1, 2 -> frame(FrameKind.TIME, "_time", now, 1, new byte[0]);
            case 3 -> {
              long end = now - random.nextLong(SPREAD_NANOS);
              RowDeletion deletion =
                  new RowDeletion(
                      Signal.METRICS, filters.next(), end - random.nextLong(SPREAD_NANOS), end);
              yield frame(
                  FrameKind.DELETION, tenant, received, RowDeletion.FORMAT, deletion.toPayload());
            }
            default ->
                frame(
                    FrameKind.METRICS,
                    tenant,
                    received,
                    IngestFrame.OTLP_PROTOBUF,
                    metrics.next(now, SPREAD_NANOS).toByteArray());
          });
    }
    return log;
  }

  private static ResourceSpans spans(SplittableRandom random, long received) {
    Span.Builder[] spans = new Span.Builder[random.nextInt(1, 20)];
    for (int i = 0; i < spans.length; i++) {
      long end = received - random.nextLong(Duration.ofSeconds(30).toNanos());
      Duration duration = Duration.ofNanos(random.nextLong(2_000_000_000));
      spans[i] =
          Spans.span("GET /" + random.nextInt(5), end, duration)
              .setKindValue(random.nextInt(6))
              .setParentSpanId(ByteString.copyFrom(Spans.id(random.nextInt(1, 9))))
              .setSpanId(ByteString.copyFrom(Spans.id(random.nextInt(1, 9))))
              .setTraceId(ByteString.copyFrom(Spans.id(1, 1)));
    }
    return Spans.of("service-" + random.nextInt(3), "1", spans);
  }

  private static IngestFrame frame(
      FrameKind kind, String tenant, long received, int format, byte[] payload) {
    return new IngestFrame(kind, tenant, received, format, payload, 0, payload.length, null);
  }

  @Test
  @Tag("slow")
  void stores_fedWithTheSameLog_haveTheSameBlocksAndAnswers() throws IOException {
    SplittableRandom random = Seeds.random("stores_fedWithTheSameLog_haveTheSameBlocksAndAnswers");
    requireTheSame(log(random, false, Rounds.of(FRAMES / 2, FRAMES)), random, 40);
  }

  /** Excludes overflow series, whose sums of logarithms differ in the last bit. */
  @Test
  @Tag("slow")
  void stores_fedWithTheSameSpans_makeTheSameMetrics() throws IOException {
    SplittableRandom random = Seeds.random("stores_fedWithTheSameSpans_makeTheSameMetrics");
    requireTheSame(log(random, true, Rounds.of(FRAMES / 5, FRAMES)), random, 1_000_000);
  }

  /** This log ends just after size retention has dropped all but a few large blocks. */
  @Test
  @Tag("slow")
  void stores_withFewBlocksLeftByRetention_areTheSame() throws IOException {
    SplittableRandom random =
        Seeds.random("stores_fedWithTheSameSpans_makeTheSameMetrics", 0x2926fdb133f686aeL);
    requireTheSame(log(random, true, FRAMES), random, 1_000_000);
  }

  private static void requireTheSame(List<IngestFrame> log, SplittableRandom random, int maxSeries)
      throws IOException {

    Path calm = FaultFileSystem.create().path("/metrics");
    VirtualClock clock = new VirtualClock(StoreHarness.START);
    MetricStore left =
        MetricStore.open(
            config(Duration.ofMinutes(30), 1L << 30, maxSeries), calm, clock, Runnable::run);
    apply(left, clock, log, 0, log.size());
    left.checkpoint();

    Interrupted interrupted = new Interrupted(log, random, maxSeries);
    MetricStore right = interrupted.run();
    right.checkpoint();

    assertThat(interrupted.kills).isGreaterThanOrEqualTo(KILLS);
    assertThat(sealed(interrupted.files.path("/metrics"))).isNotEmpty().isEqualTo(sealed(calm));
    for (int tenant = 0; tenant <= TENANTS; tenant++) {
      assertThat(StoreHarness.read(right, "tenant-" + tenant, StoreHarness.everything()))
          .isEqualTo(StoreHarness.read(left, "tenant-" + tenant, StoreHarness.everything()));
    }
    LogState expected = new ManifestFile(calm).read().log();
    LogState actual = new ManifestFile(interrupted.files.path("/metrics")).read().log();
    assertThat(actual.limits()).isEqualTo(expected.limits());
    assertThat(actual.omissions()).isEqualTo(expected.omissions());
    assertThat(actual.backfills()).isEqualTo(expected.backfills());
    // The number of blocks is no measure of the work done: it falls with each merge and each drop.
    assertThat(left.statistics().compactions()).isGreaterThan(log.size() / 10);
    left.close();
    right.close();
  }

  static void apply(
      MetricStore store, VirtualClock clock, List<IngestFrame> log, long from, long to) {
    for (long i = from; i < to; i++) {
      IngestFrame frame = log.get((int) i);
      clock.advance(Duration.ofNanos(Math.max(0, frame.receivedUnixNanos() - clock.unixNanos())));
      store.consumer().apply(frame, new LogPosition(0, i));
      store.consumer().tick(0, i + 1);
    }
  }

  /** A store that is killed at random points, and restarts with a different clock each time. */
  private static final class Interrupted {

    private final List<IngestFrame> log;
    private final SplittableRandom random;
    private final MetricStoreConfig config;
    private FaultFileSystem files = FaultFileSystem.create();
    private int kills;

    Interrupted(List<IngestFrame> log, SplittableRandom random, int maxSeries) {
      this.log = log;
      this.random = random;
      this.config = config(Duration.ofMinutes(3), 4_000, maxSeries);
    }

    /** Returns the store once it has consumed the whole log. */
    MetricStore run() {
      while (true) {
        // Each run gets a few frames further than the previous one, or is killed before that.
        long end = Math.min(log.size(), (kills + 1L) * log.size() / KILLS);
        if (kills < KILLS) {
          files.failOperation(files.operations() + random.nextInt(400), DiskFault.CRASH);
        }
        try {
          MetricStore store = live(end);
          if (kills >= KILLS && end == log.size()) {
            return store;
          }
        } catch (StorageUnavailableException | IllegalStateException e) {
          assertThat(files.hasCrashed()).as("crashed, not failed: %s", e).isTrue();
        }
        kills++;
        files = random.nextBoolean() ? files.processKill() : files.powerLoss(random.nextLong());
      }
    }

    private MetricStore live(long end) {
      VirtualClock clock =
          new VirtualClock(StoreHarness.START.minusSeconds(random.nextInt(1_000_000)));
      OneAfterTheOther background = new OneAfterTheOther();
      MetricStore store = MetricStore.open(config, files.path("/metrics"), clock, background);
      long from = store.consumer().checkpointedOffset(0);
      for (long i = from; i < end; i++) {
        apply(store, clock, log, i, i + 1);
        if (random.nextInt(60) == 0) {
          background.runWaiting();
        }
      }
      background.close();
      return store;
    }
  }

  /** The sealed blocks by range and times: their bytes, except for the sequence number. */
  private static Map<String, ByteBuffer> sealed(Path directory) throws IOException {
    Map<String, ByteBuffer> sealed = new TreeMap<>();
    List<BlockEntry> blocks =
        new ManifestFile(directory)
            .read().blocks().stream()
                .filter(block -> block.kind() == BlockKind.SEALED)
                .sorted(Comparator.comparingLong(BlockEntry::sequence))
                .toList();
    for (BlockEntry block : blocks) {
      Path file = TenantDirectory.of(directory, block.tenant()).resolve(block.fileName());
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
      bytes.putLong(8, 0);
      FrameRange frames = block.frames();
      sealed.put(
          String.format(
              "%s [%d, %d) %d to %d",
              block.tenant(),
              frames.from(),
              frames.to(),
              block.leastTimeUnixNanos(),
              block.greatestTimeUnixNanos()),
          bytes);
    }
    return sealed;
  }
}
