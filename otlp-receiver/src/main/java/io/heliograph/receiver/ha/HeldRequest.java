package io.heliograph.receiver.ha;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.github.luben.zstd.Zstd;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.wire.Slice;
import io.heliograph.wire.metric.LostSamples;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A request of a standby replica. It stays in memory until each of its undecided samples has proved
 * to be a duplicate, or is <em>released</em> to be stored. Guarded by its {@link HaPair}, until
 * that hands it out.
 */
public final class HeldRequest {

  /** Estimated memory per instance. */
  private static final int OVERHEAD_BYTES = 1_000;

  /**
   * A compressed message.
   *
   * @param format identifies the version of remote write
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or modified
  public record Body(String format, byte[] compressed, int length) {

    public static Body of(String format, Slice message) {
      return new Body(
          format,
          Zstd.compress(Arrays.copyOfRange(message.array(), message.offset(), message.end()), 1),
          message.length());
    }

    public Slice message() {
      return new Slice().wrap(Zstd.decompress(compressed, length), 0, length);
    }
  }

  /** Set after a request that it had joined failed permanently, possibly because of its size. */
  boolean isStoredAlone;

  final long receivedMillis;
  final List<ReplicaSample> undecided;
  private final HaLabels.Sender sender;
  private final ServiceScope scope;
  private final Body body;
  private final int bodyBytes;
  private final Set<Long> released = new HashSet<>();
  private long firstReleasedMillis = Long.MAX_VALUE;
  private long lastReleasedMillis;

  /**
   * @param bodyBytes its share of the body, which can also be held for other senders
   */
  HeldRequest(
      HaLabels.Sender sender,
      ServiceScope scope,
      long receivedMillis,
      List<ReplicaSample> undecided,
      Body body,
      int bodyBytes) {
    this.sender = sender;
    this.scope = scope;
    this.receivedMillis = receivedMillis;
    this.undecided = undecided;
    this.body = body;
    this.bodyBytes = bodyBytes;
  }

  public HaLabels.Sender sender() {
    return sender;
  }

  /** The services that its token could write. */
  public ServiceScope scope() {
    return scope;
  }

  public Body body() {
    return body;
  }

  public boolean isReleased(long seriesKey, long unixMillis) {
    return released.contains(ByteHash.hash(unixMillis, seriesKey));
  }

  void release(ReplicaSample sample) {
    released.add(ByteHash.hash(sample.unixMillis(), sample.series().key));
    firstReleasedMillis = Math.min(firstReleasedMillis, sample.scrapeMillis());
    lastReleasedMillis = Math.max(lastReleasedMillis, sample.scrapeMillis());
  }

  /** Describes the loss of so many of the released samples. */
  LostSamples lost(long count) {
    return new LostSamples(
        count, MILLISECONDS.toNanos(firstReleasedMillis), MILLISECONDS.toNanos(lastReleasedMillis));
  }

  int releasedCount() {
    return released.size();
  }

  long sizeBytes() {
    return OVERHEAD_BYTES
        + bodyBytes
        + (undecided.size() + 2L * released.size()) * ReplicaSample.BYTES;
  }
}
