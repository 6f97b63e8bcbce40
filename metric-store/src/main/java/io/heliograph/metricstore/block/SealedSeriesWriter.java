package io.heliograph.metricstore.block;

import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.NumberTableWriter;
import io.heliograph.metricstore.paged.Spill;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Writes the series of a sealed block, with their parts and terms. Confined to one thread.
 *
 * <p>A merge numbers the parts of all its sources, but a block must not keep the labels of series
 * that were deleted or are in another block. So the series wait in the spill until the used parts
 * are known. If those are 2, 5 and 9, they get the ordinals 0, 1 and 2.
 */
public final class SealedSeriesWriter {

  private final Spill spill;
  private final NumberTableWriter waiting;
  private final BitSet[] used = new BitSet[PartKind.COUNT];
  private final long[] entry = new long[PartKind.COUNT];

  public SealedSeriesWriter(Spill spill) {
    this.spill = spill;
    waiting =
        new NumberTableWriter(
            PartKind.COUNT, new VectorEncoder(Effort.FAST), spill, BlockLayout.FAST_LEVEL);
    Arrays.setAll(used, _ -> new BitSet());
  }

  public void add(int[] ordinals) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      used[kind].set(ordinals[kind]);
      entry[kind] = ordinals[kind];
    }
    waiting.add(entry);
  }

  public void finish(BlockWriter.PartSource parts, IndexWriter index) {
    int[][] renumbered = new int[PartKind.COUNT][];
    for (PartKind kind : PartKind.all()) {
      renumbered[kind.index()] = putParts(kind, parts, index);
    }
    NumberTableWriter series = index.table(Numbers.SERIES);
    waiting.forEach((ordinals, _) -> {
      for (int kind = 0; kind < PartKind.COUNT; kind++) {
        entry[kind] = renumbered[kind][ordinals[kind]];
      }
      series.add(entry);
    });
  }

  /** Writes the used parts and their terms, and returns their new ordinals by the old ones. */
  private int[] putParts(PartKind kind, BlockWriter.PartSource parts, IndexWriter index) {
    BitSet ofKind = used[kind.index()];
    TermSorter sorter = new TermSorter(kind, spill, TermSorter.BUFFER_BYTES);
    int[] renumbered = new int[ofKind.length()];
    int count = 0;
    for (int old = ofKind.nextSetBit(0); old >= 0; old = ofKind.nextSetBit(old + 1)) {
      byte[] part = parts.bytes(kind, old);
      index.addPart(kind, part);
      sorter.add(part);
      renumbered[old] = count++;
    }
    TermWriter terms = new TermWriter(kind, index);
    sorter.finish(terms::add);
    terms.finish();
    return renumbered;
  }
}
