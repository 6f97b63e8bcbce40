package io.heliograph.receiver.routing;

import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The ingest log as the receiver sees it. Export requests go to the shards that the map names:
 * spans by trace ID, data points by target and time, profiles by resource, and log requests whole,
 * except for records with {@code log.record.uid}. All other frames and methods concern shard 0.
 * With one shard, nothing is cut or joined.
 *
 * <p>An append succeeds when every part is durable; its position is then that of any one part. If a
 * part fails, the client repeats the whole request. The retry goes to the same shards, which
 * recognize the parts that they have by their digests. A request is rejected before any part is
 * written while a shard that it needs is known to fail. A log request without a digest goes to
 * another shard instead, because no query depends on its shard. Thread-safe.
 */
public final class ShardRouter extends ForwardingLog {

  /** How long a small part waits to be joined with others. */
  public static final Duration JOIN_DELAY = Duration.ofMillis(20);

  /** The size limit for all parts of a request, unless twice the request's size is larger. */
  static final long PARTS_BYTES_MAX = 32 << 20;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  private final IngestLog shardZero;
  private final Supplier<ShardMap> maps;
  private final Function<Shard, ShardWriter> writers;
  private final BooleanSupplier isMapStale;
  private final PartJoiner joiner;
  private final SeriesAdmission admission;

  /**
   * @param writers the writer of each shard other than 0; called for every request
   * @param isMapStale whether a period of data points that {@code maps} lacks may have started
   * @param afterDelay runs each task after {@link #JOIN_DELAY}; {@code Runnable::run} disables
   *     joining
   */
  public ShardRouter(
      IngestLog shardZero,
      Supplier<ShardMap> maps,
      Function<Shard, ShardWriter> writers,
      BooleanSupplier isMapStale,
      Executor afterDelay,
      SeriesAdmission admission) {
    super(shardZero);
    this.shardZero = shardZero;
    this.maps = maps;
    this.admission = admission;
    this.writers = writers;
    this.isMapStale = isMapStale;
    this.joiner = new PartJoiner(afterDelay, shardZero.payloadBytesMax());
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    appendAll(List.of(frame), listener);
  }

  @Override
  public void appendAll(List<IngestFrame> frames, AppendListener listener) {
    IngestFrame first = frames.getFirst();
    boolean isRouted =
        first.kind().isExport()
            && (first.isOtlp() || first.kind() == FrameKind.PROFILES)
            && ShardMap.isRouted(first.tenant());
    if (isRouted && first.kind() == FrameKind.METRICS && isMapStale.getAsBoolean()) {
      listener.completed(new AppendResult.Rejected(AppendResult.Reason.STALE_MAP, RETRY_AFTER));
      return;
    }
    ShardMap map = maps.get();
    if (!isRouted || map.isSingle()) {
      admission.over(shardZero).appendAll(frames, listener);
      return;
    }
    Optional<List<RoutedFrame>> parts =
        switch (first.kind().signal()) {
          case TRACES -> cut(frames, map, RequestCutter.Key.TRACE);
          case METRICS -> cut(frames, map, RequestCutter.Key.TARGET);
          case LOGS -> cutLogs(frames, map);
          case PROFILES ->
              cut(
                  frames,
                  (frame, _) -> Optional.of(ProfileCutter.cut(frame, map, payloadBytesMax())));
        };
    if (parts.isPresent()) {
      write(parts.get(), map, listener);
    } else {
      listener.completed(
          new AppendResult.Rejected(AppendResult.Reason.TOO_LARGE_TO_ROUTE, Duration.ZERO));
    }
  }

  private Optional<List<RoutedFrame>> cutLogs(List<IngestFrame> frames, ShardMap map) {
    int home = shardOfLogs(frames, map);
    return cut(
        frames,
        (frame, bytesLeft) ->
            frame.requestId() == null
                ? Optional.of(List.of(new RoutedFrame(home, frame, false)))
                : new RequestCutter(frame, RequestCutter.Key.RECORD, map, bytesLeft)
                    .cutRecords(home));
  }

  private int shardOfLogs(List<IngestFrame> frames, ShardMap map) {
    IngestFrame first = frames.getFirst();
    Optional<UUID> digest =
        frames.stream().map(IngestFrame::requestId).filter(Objects::nonNull).findFirst();
    return digest.isPresent() ? homeOfLogs(first, digest.get(), map) : healthyShard(first, map);
  }

  /**
   * The only shard that can recognize a retry of the request. It must not depend on the attempt, so
   * the key has the first record's time, and a failing shard is not avoided: a write that timed out
   * may still reach it. Without a time, the digest spreads the resource's requests over the shards.
   */
  private static int homeOfLogs(IngestFrame frame, UUID digest, ShardMap map) {
    long unixNanos = firstRecordUnixNanos(frame);
    long key =
        unixNanos == 0
            ? digest.getMostSignificantBits()
            : ShardKeys.ofLogRequest(firstResource(frame), unixNanos);
    return map.logs().ofItem(unixNanos, frame.receivedUnixNanos()).home(key);
  }

  /** The request's home shard or, if that is failing, a healthy shard if there is one. */
  private int healthyShard(IngestFrame frame, ShardMap map) {
    long key = ShardKeys.ofLogRequest(firstResource(frame), frame.receivedUnixNanos());
    Period period = map.logs().at(frame.receivedUnixNanos());
    int home = period.home(key);
    if (writer(map, home).rejection().isEmpty()) {
      return home;
    }
    List<Integer> working =
        period.shards().stream().filter(shard -> writer(map, shard).rejection().isEmpty()).toList();
    // A different hash function spreads the failing shard's load over all the others.
    return working.isEmpty() ? home : working.get(Math.floorMod(key, working.size()));
  }

  private static Slice firstResource(IngestFrame frame) {
    return firstField(firstResourceLogs(frame), OtlpTag.ResourceItems.RESOURCE);
  }

  /** The later of the first record's time and observed time, either of which may be absent. */
  private static long firstRecordUnixNanos(IngestFrame frame) {
    Slice scope = firstField(firstResourceLogs(frame), OtlpTag.ResourceItems.SCOPE_ITEMS);
    WireCursor fields = new WireCursor().reset(firstField(scope, OtlpTag.ScopeItems.ITEMS));
    long unixNanos = 0;
    while (fields.nextField()) {
      if (fields.tag() == OtlpTag.LogRecord.TIME_UNIX_NANO
          || fields.tag() == OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO) {
        unixNanos = Math.max(unixNanos, fields.fixed64());
      }
    }
    return unixNanos;
  }

  private static Slice firstResourceLogs(IngestFrame frame) {
    Slice message = new Slice().wrap(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    return firstField(message, OtlpTag.Request.RESOURCE);
  }

  private static Slice firstField(Slice message, int tag) {
    WireCursor fields = new WireCursor().reset(message);
    while (fields.nextField()) {
      if (fields.tag() == tag) {
        return new Slice().wrap(fields);
      }
    }
    return new Slice();
  }

  /** The parts of the frames; empty if they exceed {@link #PARTS_BYTES_MAX}. */
  private static Optional<List<RoutedFrame>> cut(
      List<IngestFrame> frames, ShardMap map, RequestCutter.Key key) {
    return cut(frames, (frame, bytesLeft) -> new RequestCutter(frame, key, map, bytesLeft).cut());
  }

  private static Optional<List<RoutedFrame>> cut(
      List<IngestFrame> frames, BiFunction<IngestFrame, Long, Optional<List<RoutedFrame>>> cutter) {
    long requestBytes = frames.stream().mapToLong(IngestFrame::payloadLength).sum();
    long bytesLeft = Math.max(PARTS_BYTES_MAX, 2 * requestBytes);
    List<RoutedFrame> parts = new ArrayList<>();
    for (IngestFrame frame : frames) {
      Optional<List<RoutedFrame>> cut = cutter.apply(frame, bytesLeft);
      if (cut.isEmpty()) {
        return cut;
      }
      for (RoutedFrame part : cut.get()) {
        parts.add(part);
        bytesLeft -= part.frame().payloadLength();
      }
    }
    return bytesLeft < 0 ? Optional.empty() : Optional.of(parts);
  }

  private void write(List<RoutedFrame> parts, ShardMap map, AppendListener listener) {
    List<ShardWriter> targets = new ArrayList<>(parts.size());
    for (RoutedFrame part : parts) {
      ShardWriter writer = writer(map, part.shard());
      Optional<AppendResult.Rejected> rejection = writer.rejection();
      if (rejection.isPresent()) {
        listener.completed(rejection.get());
        return;
      }
      targets.add(writer);
    }
    AppendListener each = AppendListener.ofAll(parts.size(), listener);
    for (int i = 0; i < parts.size(); i++) {
      RoutedFrame part = parts.get(i);
      ShardWriter target = targets.get(i);
      admission.append(
          part.shard(),
          part.frame(),
          part.isPartial() ? joining(part.shard(), target) : target,
          each);
    }
  }

  /** A verdict covers a whole frame, so points that wait for one are not joined. */
  private ShardWriter joining(int shard, ShardWriter target) {
    return (part, listener) -> {
      if (part.kind() == FrameKind.METRICS && !part.isAdmitted()) {
        target.append(part, listener);
      } else {
        joiner.append(new RoutedFrame(shard, part, true), target, listener);
      }
    };
  }

  private ShardWriter writer(ShardMap map, int shard) {
    return shard == 0 ? shardZero : writers.apply(map.shard(shard).orElseThrow());
  }
}
