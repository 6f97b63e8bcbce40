package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.NumberTableWriter;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.metricstore.series.SeriesPoints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Writes a block file. Series must be sorted by their parts for a sealed block, and may be in any
 * order for an increment. Adjacent series share pages. The file gets its final name once it is
 * complete and durable. Confined to one thread.
 */
public final class BlockWriter implements AutoCloseable {

  private final Path target;
  private final Path temporary;
  private final BlockKind kind;
  private final long sequence;
  private final int level;
  private final FrameWriter file;
  private final TimeColumnWriter times;
  private final ChunkEncoder chunks;
  private final BlockSummaryWriter summaries = new BlockSummaryWriter();
  private final ExemplarWriter exemplars = new ExemplarWriter();
  private final ByteOutput page = new ByteOutput(BlockLayout.PAGE_TARGET_BYTES * 2);
  private final Spill indexSpill;
  private final Spill timeSpill;
  private final IndexWriter index;
  private final NumberTableWriter pages;
  private final SealedSeriesWriter sealedSeries;
  private int seriesCount;
  private int lastMetric = -1;
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;
  private long pointCount;
  private boolean isPublished;

  private BlockWriter(
      Path target, Path temporary, BlockKind kind, long sequence, FrameWriter file) {
    this.target = target;
    this.temporary = temporary;
    this.kind = kind;
    this.sequence = sequence;
    this.file = file;
    Effort effort = kind == BlockKind.INCREMENT ? Effort.FAST : Effort.FULL;
    this.level = BlockLayout.level(effort);
    this.indexSpill = Spill.beside(target, "index");
    this.timeSpill = Spill.beside(target, "times");
    this.times = new TimeColumnWriter(effort, timeSpill);
    this.chunks = new ChunkEncoder(effort, times);
    this.index = new IndexWriter(indexSpill, effort);
    this.pages = index.table(Numbers.PAGES);
    this.sealedSeries = new SealedSeriesWriter(indexSpill);
  }

  /** Creates a file under a temporary name next to {@code target}. */
  public static BlockWriter create(Path target, BlockKind kind, long sequence) {
    Path temporary = target.resolveSibling(target.getFileName() + DurableFiles.TEMPORARY_SUFFIX);
    try {
      // A cleanup job may have removed the tenant's directory.
      Path directory = target.toAbsolutePath().resolveSibling("");
      if (Files.notExists(directory)) {
        DurableFiles.createDirectories(directory);
      }
      FrameWriter file = FrameWriter.create(temporary);
      BlockWriter writer = new BlockWriter(target, temporary, kind, sequence, file);
      writer.putHeader();
      return writer;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write metric block: " + target, e);
    }
  }

  private void putHeader() throws IOException {
    ByteBuffer header =
        ByteBuffer.allocate(BlockLayout.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    header.putInt(0, BlockLayout.MAGIC);
    header.putShort(BlockLayout.HEADER_VERSION, (short) BlockLayout.VERSION);
    header.putShort(BlockLayout.HEADER_KIND, (short) kind.code());
    header.putLong(BlockLayout.HEADER_SEQUENCE, sequence);
    file.put(header.array(), BlockLayout.HEADER_BYTES);
  }

  /** The file's final path. */
  public Path target() {
    return target;
  }

  /**
   * Appends a series.
   *
   * @param number the series number in its generation; ignored for a sealed block
   * @param ordinals the ordinals of its parts, by kind
   * @param points the points in time order; must not be empty
   */
  public void add(int number, int[] ordinals, SeriesPoints points) {
    try {
      int row = seriesCount++;
      if (ordinals[PartKind.METRIC.index()] != lastMetric) {
        lastMetric = ordinals[PartKind.METRIC.index()];
        chunks.forget();
      }
      if (kind == BlockKind.SEALED) {
        sealedSeries.add(ordinals);
      } else {
        index.addNumber(number);
      }
      putRow(points);
      int timeColumn = chunks.encode(points, ordinals[PartKind.RESOURCE.index()], page);
      summaries.add(points, timeColumn, hours(timeColumn));
      if (page.length() >= BlockLayout.PAGE_TARGET_BYTES) {
        flushPage();
      }
      if (points.hasExemplars()) {
        exemplars.add(row, points, file, level);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write metric block: " + target, e);
    }
  }

  /** The hours by which points are summarized. Increments are too short-lived for summaries. */
  private Optional<TimeHours> hours(int timeColumn) {
    return kind == BlockKind.INCREMENT || timeColumn == ChunkEncoder.NO_COLUMN
        ? Optional.empty()
        : times.hours(timeColumn);
  }

  private void putRow(SeriesPoints points) {
    long first = points.timeUnixNanos(0);
    long last = points.timeUnixNanos(points.size() - 1);
    index.addChunk(pages.size(), page.length(), points.size(), first, last);
    minTime = Math.min(minTime, first);
    maxTime = Math.max(maxTime, last);
    pointCount += points.size();
  }

  private void flushPage() throws IOException {
    if (page.length() > 0) {
      pages.add(file.putFrame(page.array(), page.length()), summaries.flush(file));
      page.clear();
    }
  }

  /** Appends to an increment's definitions: the additions to the index of its generation. */
  public void define(Definitions definitions) {
    ByteOutput encoded = new ByteOutput(1 << 12);
    definitions.forEachPiece(piece -> {
      encoded.clear();
      piece.encode(encoded);
      index.table(Bytes.DEFINITIONS).addValue(encoded.toByteArray());
    });
  }

  /** Finishes an increment and publishes it under its final name. */
  public void finishIncrement() {
    finish();
  }

  /**
   * Finishes a sealed block and publishes it under its final name.
   *
   * @param parts is called in ascending order, with the kinds and ordinals passed to {@link #add}
   */
  public void finishSealed(PartSource parts) {
    sealedSeries.finish(parts, index);
    finish();
  }

  /** Supplies the bytes of parts. */
  @FunctionalInterface
  public interface PartSource {
    byte[] bytes(PartKind kind, int ordinal);
  }

  private void finish() {
    try {
      flushPage();
      exemplars.flush(file, level);
      putTimeColumns();
      long[] offsets = new long[BlockLayout.SECTION_COUNT];
      offsets[Section.INDEX.index()] = file.position();
      offsets[Section.ROOT.index()] = index.finish(this::putFrame);
      ByteOutput exemplarSection = new ByteOutput(1 << 10);
      exemplars.encode(exemplarSection);
      offsets[Section.EXEMPLARS.index()] = file.putCompressed(exemplarSection, level);
      putFooter(offsets);
      publish();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write metric block: " + target, e);
    }
  }

  private long putFrame(byte[] payload) {
    try {
      return file.putFrame(payload, payload.length);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write metric block: " + target, e);
    }
  }

  /** Writes the time columns to separate pages after the chunks. */
  private void putTimeColumns() throws IOException {
    for (int i = 0; i < times.columnCount(); i++) {
      index.table(Numbers.TIME_COLUMNS).add(pages.size(), page.length(), times.pointCount(i));
      page.bytes(times.column(i));
      if (page.length() >= BlockLayout.PAGE_TARGET_BYTES) {
        flushPage();
      }
    }
    flushPage();
  }

  private void putFooter(long[] sectionOffsets) throws IOException {
    ByteBuffer footer =
        ByteBuffer.allocate(BlockLayout.FOOTER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    footer.putLong(BlockLayout.FOOTER_LEAST_TIME, minTime);
    footer.putLong(BlockLayout.FOOTER_GREATEST_TIME, maxTime);
    footer.putLong(BlockLayout.FOOTER_POINT_COUNT, pointCount);
    footer.putInt(BlockLayout.FOOTER_SERIES_COUNT, seriesCount);
    footer.putInt(BlockLayout.FOOTER_EXEMPLAR_COUNT, exemplars.count());
    for (int i = 0; i < sectionOffsets.length; i++) {
      footer.putLong(BlockLayout.FOOTER_SECTIONS + i * Long.BYTES, sectionOffsets[i]);
    }
    footer.putInt(BlockLayout.FOOTER_CRC, Checksum.of(footer.array(), 0, BlockLayout.FOOTER_CRC));
    footer.putInt(BlockLayout.FOOTER_MAGIC, BlockLayout.MAGIC);
    file.put(footer.array(), BlockLayout.FOOTER_BYTES);
  }

  private void publish() throws IOException {
    indexSpill.close();
    timeSpill.close();
    file.force();
    file.close();
    UnlistedBlocks.mark(List.of(target));
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    Path directory = target.getParent();
    if (directory != null) {
      DurableFiles.forceDirectory(directory);
    }
    isPublished = true;
  }

  /** Deletes the file unless it was published. */
  @Override
  public void close() {
    if (isPublished) {
      return;
    }
    try (indexSpill;
        timeSpill) {
      file.close();
      Files.deleteIfExists(temporary);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete temporary metric block: " + temporary, e);
    }
  }
}
