package io.heliograph.upgrade.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.ConsumerLogState;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.manifest.RetentionState;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.storage.filter.FilterCodec;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Converts the payload of a metric manifest. Nearly every version has appended fields, which get
 * their empty values here. Confined to one thread.
 */
final class ManifestFields {

  // Each constant is the first version with those fields.
  static final int OLDEST = 2;
  private static final int WITH_FRAMES = 3;
  private static final int WITH_SPANS = 4;
  private static final int WITH_POSTPONED = 5;
  private static final int WITH_CAPACITIES = 6;
  private static final int WITH_ALLOWANCE = 8;
  private static final int WITH_RETRIES = 9;
  private static final int WITH_BACKFILLS = 10;
  private static final int WITH_RULES = 11;
  private static final int WITH_OMISSIONS = 12;
  private static final int WITH_FIXED_METADATA = 13;

  /** Finds the size of a block after its conversion. */
  interface BlockSizes {

    /** Empty if the block is evicted or missing. */
    OptionalLong of(String tenant, long file);
  }

  private final int version;
  private final Transcoder copy;
  private final BlockSizes sizes;

  /** Version 2 knows only the tenants that have blocks. They get the time of their last point. */
  private final Map<String, Long> tenantsOfBlocks = new TreeMap<>();

  private long firstPartitionEnd;

  private ManifestFields(int version, ByteInput payload, BlockSizes sizes) {
    this.version = version;
    this.copy = new Transcoder(payload);
    this.sizes = sizes;
  }

  /**
   * @param steps converts the open steps of span metrics, which have a version of their own
   * @throws CorruptBytesException if the payload does not match the version
   */
  static ByteOutput convert(
      int version, ByteInput payload, BlockSizes sizes, UnaryOperator<byte[]> steps) {
    ManifestFields fields = new ManifestFields(version, payload, sizes);
    fields.blocksAndDeletions();
    fields.logState(steps);
    fields.seriesBudget();
    fields.laterFields();
    if (payload.remaining() > 0) {
      throw new CorruptBytesException("bytes after the payload: " + payload.remaining());
    }
    return fields.copy.out;
  }

  private void blocksAndDeletions() {
    copy.list(() -> {
      long partition = copy.varint();
      long offset = copy.varint();
      firstPartitionEnd = partition == 0 ? offset : firstPartitionEnd;
    });
    copy.varints(3); // the next file, sequence and generation
    copy.list(this::block);
    copy.list(this::deletion);
  }

  private void block() {
    String tenant = copy.string();
    copy.u8(); // kind
    long file = copy.varint();
    copy.varints(2); // generation, rank
    copy.u64();
    tenantsOfBlocks.merge(tenant, copy.u64(), Math::max);
    copy.varint(); // sequence
    long sizeBytes = copy.in.varint();
    copy.out.varint(sizes.of(tenant, file).orElse(sizeBytes));
    copy.varints(2); // points, clean
    if (version >= WITH_FRAMES) {
      copy.varints(3);
      copy.u64();
    } else {
      // The range of all frames so far, so that every generation has ended.
      copy.addZeros(2);
      copy.out.varint(firstPartitionEnd);
      copy.out.u64(0);
    }
  }

  private void deletion() {
    copy.string();
    copy.varint();
    copy.bytes(2 * Long.BYTES);
    copy.decodedBy(FilterCodec::decode);
    copy.out.u64(version >= WITH_FRAMES ? copy.in.u64() : 0);
    if (version < WITH_RULES) {
      copy.addZeros(1);
    } else if (copy.u8() != 0) {
      copy.decodedBy(SeriesRules::decode);
    }
  }

  private void logState(UnaryOperator<byte[]> steps) {
    if (version >= WITH_FRAMES) {
      copy.varint(); // the settled window
      copy.list(() -> {
        copy.string();
        copy.u64();
      });
      copy.decodedBy(ConsumerLogState::decode);
    } else {
      copy.addZeros(1);
      copy.out.varint(tenantsOfBlocks.size());
      tenantsOfBlocks.forEach((tenant, time) -> {
        copy.out.string(tenant);
        copy.out.u64(time);
      });
      new ConsumerLogState().encode(copy.out);
    }
    // A release without span metrics wrote no time frames, so its spans are not counted.
    copy.out.byteString(
        version >= WITH_SPANS
            ? steps.apply(copy.in.byteString())
            : SpanSteps.pausedUntil(0).unsafeArray());
    since(
        WITH_POSTPONED,
        () ->
            copy.list(() -> {
              copy.string();
              copy.u64();
              copy.varint();
            }));
  }

  private void seriesBudget() {
    since(WITH_CAPACITIES, () -> copy.list(this::announcement));
    since(WITH_CAPACITIES, this::seriesByTenant);
    copy.out.u64(version >= WITH_CAPACITIES ? copy.in.u64() : 0);
    copy.out.varint(version >= WITH_ALLOWANCE ? copy.in.varint() : 1); // shards
    since(WITH_ALLOWANCE, this::seriesByTenant);
  }

  private void announcement() {
    copy.u64();
    copy.varints(2);
    copy.u64();
    since(WITH_FIXED_METADATA, copy::u8); // 0 stands for the basic rules
  }

  private void seriesByTenant() {
    copy.list(() -> {
      copy.string();
      copy.varint();
    });
  }

  private void laterFields() {
    since(WITH_RETRIES, copy::byteString);
    since(WITH_BACKFILLS, copy::byteString);
    since(WITH_BACKFILLS, copy::byteString); // the limit history
    since(WITH_RULES, () -> copy.decodedBy(RetentionState::decode));
    since(WITH_OMISSIONS, copy::byteString);
    since(WITH_FIXED_METADATA, () -> copy.list(copy::string));
  }

  /** Copies a field, or adds its empty value if the version lacks it. */
  private void since(int first, Runnable field) {
    if (version >= first) {
      field.run();
    } else {
      copy.addZeros(1);
    }
  }
}
