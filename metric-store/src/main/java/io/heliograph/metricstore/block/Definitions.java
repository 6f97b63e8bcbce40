package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.index.PartKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The additions to a generation's index during one interval: new parts of each kind, and new series
 * as the ordinals of their parts. The first new ordinals are stored, so that a missing interval
 * leaves a gap and does not shift later ordinals. Confined to one thread while it grows.
 */
public final class Definitions {

  private final int[] firstPart = new int[PartKind.COUNT];
  private final List<List<byte[]>> parts = new ArrayList<>();
  private final int firstSeries;
  private final List<int[]> series = new ArrayList<>();

  /**
   * @param firstPart the ordinal of the first new part, by kind
   */
  public Definitions(int[] firstPart, int firstSeries) {
    System.arraycopy(firstPart, 0, this.firstPart, 0, PartKind.COUNT);
    this.firstSeries = firstSeries;
    for (int i = 0; i < PartKind.COUNT; i++) {
      parts.add(new ArrayList<>());
    }
  }

  public static Definitions none() {
    return new Definitions(new int[PartKind.COUNT], 0);
  }

  public void addPart(PartKind kind, byte[] part) {
    parts.get(kind.index()).add(part);
  }

  /**
   * @param ordinals the ordinals of the series' parts, indexed by kind; the array is not copied
   */
  public void addSeries(int[] ordinals) {
    series.add(ordinals);
  }

  public int firstPart(PartKind kind) {
    return firstPart[kind.index()];
  }

  public List<byte[]> parts(PartKind kind) {
    return parts.get(kind.index());
  }

  public int firstSeries() {
    return firstSeries;
  }

  /** The part ordinals of each series. */
  public List<int[]> series() {
    return series;
  }

  /**
   * Appends the definitions that immediately follow these.
   *
   * @return false if there is a gap; nothing is appended in that case
   */
  public boolean append(Definitions next) {
    for (PartKind kind : PartKind.all()) {
      if (next.firstPart(kind) != firstPart(kind) + parts(kind).size()) {
        return false;
      }
    }
    if (next.firstSeries != firstSeries + series.size()) {
      return false;
    }
    for (PartKind kind : PartKind.all()) {
      parts(kind).addAll(next.parts(kind));
    }
    series.addAll(next.series);
    return true;
  }

  void encode(ByteOutput out) {
    for (PartKind kind : PartKind.all()) {
      out.varint(firstPart(kind));
      out.varint(parts(kind).size());
      for (byte[] part : parts(kind)) {
        out.byteString(part);
      }
    }
    out.varint(firstSeries);
    out.varint(series.size());
    VectorEncoder encoder = new VectorEncoder(Effort.FULL);
    long[] column = new long[series.size()];
    for (PartKind kind : PartKind.all()) {
      for (int i = 0; i < column.length; i++) {
        column[i] = series.get(i)[kind.index()];
      }
      VectorColumns.encode(encoder, column, column.length, out);
    }
  }

  static Definitions decode(ByteInput in) {
    int[] first = new int[PartKind.COUNT];
    List<List<byte[]>> parts = new ArrayList<>();
    for (PartKind kind : PartKind.all()) {
      first[kind.index()] = in.size();
      List<byte[]> ofKind = new ArrayList<>();
      for (int i = in.size(); i > 0; i--) {
        ofKind.add(in.byteString());
      }
      parts.add(ofKind);
    }
    Definitions definitions = new Definitions(first, in.size());
    for (PartKind kind : PartKind.all()) {
      definitions.parts(kind).addAll(parts.get(kind.index()));
    }
    int count = in.size();
    VectorDecoder decoder = new VectorDecoder();
    int[][] columns = new int[PartKind.COUNT][];
    for (int i = 0; i < PartKind.COUNT; i++) {
      columns[i] = VectorColumns.decodeInts(decoder, in, count);
    }
    for (int i = 0; i < count; i++) {
      definitions.addSeries(new int[] {columns[0][i], columns[1][i], columns[2][i], columns[3][i]});
    }
    return definitions;
  }
}
