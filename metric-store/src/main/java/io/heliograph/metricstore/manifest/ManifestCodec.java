package io.heliograph.metricstore.manifest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.ConsumerLogState;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.deletion.RuleCompiler;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.storage.filter.FilterCodec;
import io.heliograph.storage.page.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Encodes the manifest's payload; {@code docs/format/metric-manifest.md} describes the fields. */
final class ManifestCodec {

  /** The only version that is written. */
  static final int VERSION = 14;

  /** The first version with upgraded servers and fixed metadata. */
  private static final int WITH_UPGRADES = 13;

  /** The first version with late spans and dropped points. */
  private static final int WITH_OMISSIONS = 12;

  /** The first version with retention rules. */
  private static final int WITH_RULES = 11;

  /** The first version with backfills and the history of series limits. */
  private static final int WITH_BACKFILLS = 10;

  /** The first version with the digests of recent requests. */
  private static final int WITH_RETRIES = 9;

  /** The first version with a shard's series allowance. */
  private static final int WITH_ALLOWANCE = 8;

  /** The first version with the series budget. */
  private static final int WITH_SERIES = 6;

  /** The first version with postponed days. */
  private static final int WITH_POSTPONED = 5;

  /** The oldest readable version. It has neither frame ranges nor the log's time. */
  static final int OLDEST_VERSION = 2;

  /** The first version with the open steps of span metrics. */
  private static final int WITH_SPANS = 4;

  private static final int CORRUPT = 0x80;

  private ManifestCodec() {}

  static void encode(Manifest manifest, ByteOutput out) {
    Map<Integer, Long> positions = manifest.log().positions();
    out.varint(positions.size());
    positions.forEach((partition, offset) -> {
      out.varint(partition);
      out.varint(offset);
    });
    out.varint(manifest.numbers().file());
    out.varint(manifest.numbers().sequence());
    out.varint(manifest.numbers().generation());
    out.varint(manifest.blocks().size());
    manifest.blocks().forEach(block -> encode(block, out));
    out.varint(manifest.deletions().size());
    manifest.deletions().forEach(deletion -> encode(deletion, out));
    out.varint(manifest.settledWindow());
    out.varint(manifest.log().tenants().size());
    manifest
        .log()
        .tenants()
        .forEach((tenant, time) -> {
          out.byteString(tenant.getBytes(US_ASCII));
          out.u64(time);
        });
    manifest.log().log().encode(out);
    out.byteString(manifest.log().spans().unsafeArray());
    encodePostponed(manifest.postponed(), out);
    manifest.log().series().encode(out);
    manifest.log().series().allowance().encode(out);
    out.byteString(manifest.log().retries().unsafeArray());
    out.byteString(manifest.log().backfills().unsafeArray());
    out.byteString(manifest.log().limits().unsafeArray());
    manifest.log().retention().encode(out);
    out.byteString(manifest.log().omissions().unsafeArray());
    out.varint(manifest.log().fixedMetadata().size());
    manifest.log().fixedMetadata().forEach(out::string);
  }

  private static void encodePostponed(Map<TenantDay, Long> postponed, ByteOutput out) {
    out.varint(postponed.size());
    postponed.forEach((day, window) -> {
      out.byteString(day.tenant().getBytes(US_ASCII));
      out.u64(day.beginUnixNanos());
      out.varint(window);
    });
  }

  private static void encode(BlockEntry block, ByteOutput out) {
    out.byteString(block.tenant().getBytes(US_ASCII));
    out.u8(block.kind().code() | (block.isCorrupt() ? CORRUPT : 0));
    out.varint(block.file());
    out.varint(block.generation());
    out.varint(block.rank());
    out.u64(block.leastTimeUnixNanos());
    out.u64(block.greatestTimeUnixNanos());
    out.varint(block.sequence());
    out.varint(block.sizeBytes());
    out.varint(block.pointCount());
    out.varint(block.cleanSequence());
    out.varint(block.frames().partition());
    out.varint(block.frames().from());
    out.varint(block.frames().to());
    out.u64(block.frames().timeUnixNanos());
  }

  private static void encode(PointDeletion deletion, ByteOutput out) {
    out.byteString(deletion.tenant().getBytes(US_ASCII));
    out.varint(deletion.sequence());
    out.u64(deletion.startUnixNanos());
    out.u64(deletion.endUnixNanos());
    FilterCodec.encode(deletion.filter(), out);
    out.u64(deletion.logUnixNanos());
    out.u8(deletion.rules().isPresent() ? 1 : 0);
    deletion.rules().ifPresent(rules -> rules.rules().encode(out));
  }

  static Manifest decode(int version, ByteInput in, RuleCompiler compiler) {
    Map<Integer, Long> positions = new TreeMap<>();
    for (int i = in.size(); i > 0; i--) {
      int partition = in.size();
      positions.put(partition, in.varint());
    }
    Manifest.Numbers numbers = new Manifest.Numbers(in.varint(), in.varint(), in.varint());
    // Version 2 has no frame ranges, so treat all of them as ended.
    FrameRange before = new FrameRange(0, 0, positions.getOrDefault(0, 0L), 0);
    List<BlockEntry> blocks = new ArrayList<>();
    for (int i = in.size(); i > 0; i--) {
      BlockEntry block = decodeBlock(in, before);
      blocks.add(version == OLDEST_VERSION ? block : block.of(decodeFrames(in)));
    }
    List<PointDeletion> deletions = new ArrayList<>();
    for (int i = in.size(); i > 0; i--) {
      deletions.add(decodeDeletion(version, in, compiler));
    }
    if (version == OLDEST_VERSION) {
      LogState log =
          new LogState(positions, tenants(blocks), new ConsumerLogState(), SpanSteps.HISTORY);
      return new Manifest(log, numbers, 0, blocks, deletions);
    }
    long settledWindow = in.varint();
    Map<String, Long> tenants = new HashMap<>();
    for (int i = in.size(); i > 0; i--) {
      tenants.put(tenant(in), in.u64());
    }
    ConsumerLogState followed = ConsumerLogState.decode(in);
    Bytes spans = version < WITH_SPANS ? SpanSteps.HISTORY : Bytes.copyOf(in.byteString());
    Map<TenantDay, Long> postponed = version < WITH_POSTPONED ? Map.of() : decodePostponed(in);
    SeriesBudget series =
        version < WITH_SERIES
            ? SeriesBudget.NONE
            : SeriesBudget.decode(in, version >= WITH_UPGRADES);
    series = version < WITH_ALLOWANCE ? series : series.with(SeriesAllowance.decode(in));
    Bytes retries = version < WITH_RETRIES ? Bytes.EMPTY : Bytes.copyOf(in.byteString());
    Bytes backfills = version < WITH_BACKFILLS ? Bytes.EMPTY : Bytes.copyOf(in.byteString());
    Bytes limits = version < WITH_BACKFILLS ? Bytes.EMPTY : Bytes.copyOf(in.byteString());
    RetentionState retention =
        version < WITH_RULES ? RetentionState.NONE : RetentionState.decode(in);
    Bytes omissions = version < WITH_OMISSIONS ? Bytes.EMPTY : Bytes.copyOf(in.byteString());
    Set<String> fixedMetadata = new HashSet<>();
    for (int i = version < WITH_UPGRADES ? 0 : in.count(); i > 0; i--) {
      fixedMetadata.add(tenant(in));
    }
    LogState log =
        new LogState(
            positions,
            tenants,
            followed,
            spans,
            series,
            retries,
            backfills,
            limits,
            omissions,
            retention,
            fixedMetadata);
    return new Manifest(log, numbers, settledWindow, blocks, deletions, postponed);
  }

  private static Map<TenantDay, Long> decodePostponed(ByteInput in) {
    Map<TenantDay, Long> postponed = new LinkedHashMap<>();
    for (int i = in.size(); i > 0; i--) {
      postponed.put(new TenantDay(tenant(in), in.u64()), in.varint());
    }
    return postponed;
  }

  /** Version 2 knows only the tenants that have blocks. */
  private static Map<String, Long> tenants(List<BlockEntry> blocks) {
    Map<String, Long> tenants = new HashMap<>();
    blocks.forEach(
        block -> tenants.merge(block.tenant(), block.greatestTimeUnixNanos(), Math::max));
    return tenants;
  }

  private static BlockEntry decodeBlock(ByteInput in, FrameRange frames) {
    String tenant = tenant(in);
    int kind = in.u8();
    long file = in.varint();
    long generation = in.varint();
    int rank = in.size();
    long leastTime = in.u64();
    long greatestTime = in.u64();
    long sequence = in.varint();
    return new BlockEntry(
        tenant,
        BlockKind.of(kind & ~CORRUPT),
        file,
        generation,
        rank,
        frames,
        leastTime,
        greatestTime,
        sequence,
        in.varint(),
        in.varint(),
        in.varint(),
        (kind & CORRUPT) != 0);
  }

  private static FrameRange decodeFrames(ByteInput in) {
    return new FrameRange(in.size(), in.varint(), in.varint(), in.u64());
  }

  private static PointDeletion decodeDeletion(int version, ByteInput in, RuleCompiler compiler) {
    String tenant = tenant(in);
    long sequence = in.varint();
    long start = in.u64();
    long end = in.u64();
    return new PointDeletion(
        tenant,
        sequence,
        FilterCodec.decode(in),
        start,
        end,
        version == OLDEST_VERSION ? 0 : in.u64(),
        version < WITH_RULES || in.u8() == 0
            ? Optional.empty()
            : Optional.of(new PointDeletion.Rules(SeriesRules.decode(in), compiler)));
  }

  private static String tenant(ByteInput in) {
    return new String(in.byteString(), US_ASCII);
  }
}
