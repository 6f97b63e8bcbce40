package io.heliograph.ingestlog.file;

import io.heliograph.base.file.HumanUnits;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retains frames that consumers no longer need until they are shipped to the object store, but
 * never so many that appends would be rejected. Thread-safe.
 */
final class ShippingRetention {

  private static final Logger LOG = LoggerFactory.getLogger(ShippingRetention.class);

  /** The log counts as nearly full when no more than one part in this many is left. */
  private static final int HEADROOM_DIVISOR = 8;

  private final FileIngestLogConfig config;
  private final SegmentChain chain;
  private final LongSupplier usableBytes;
  private volatile LongSupplier keptOffset = () -> Long.MAX_VALUE;

  ShippingRetention(FileIngestLogConfig config, SegmentChain chain, LongSupplier usableBytes) {
    this.config = config;
    this.chain = chain;
    this.usableBytes = usableBytes;
  }

  void keepFrom(LongSupplier offset) {
    keptOffset = offset;
  }

  /**
   * The offset below which frames are deleted, if consumers need none below {@code neededOffset}.
   */
  long dropsBefore(long neededOffset) {
    long kept = keptOffset.getAsLong();
    if (kept >= neededOffset) {
      return neededOffset;
    }
    long keptBytes = chain.bytesBefore(neededOffset) - chain.bytesBefore(kept);
    if (keptBytes <= 0 || hasRoomFor(keptBytes)) {
      return kept;
    }
    LOG.warn(
        "ingest log is out of space; releasing {} of frames not yet shipped to the object store",
        HumanUnits.size(keptBytes));
    return neededOffset;
  }

  private boolean hasRoomFor(long keptBytes) {
    long budgetHeadroom = Math.max(config.segmentBytes(), config.budgetBytes() / HEADROOM_DIVISOR);
    long diskHeadroom = Math.max(2 * config.segmentBytes(), config.freeBytesReserve() / 2);
    return keptBytes <= config.budgetBytes() / 2
        && config.budgetBytes() - chain.bytes() > budgetHeadroom
        && usableBytes.getAsLong() - config.freeBytesReserve() > diskHeadroom;
  }
}
