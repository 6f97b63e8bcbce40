package io.heliograph.metricstore.block;

import com.google.common.primitives.ImmutableIntArray;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.index.PartKind;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The additions to a generation's index during one interval: new parts of each kind, and new series
 * as the ordinals of their parts. The first new ordinals are stored, so that a missing interval
 * leaves a gap and does not shift later ordinals. Confined to one thread while it grows.
 */
public final class Definitions {

  private static final int PIECE_BYTES = 256 << 10;
  private static final int SERIES_BYTES = PartKind.COUNT * Integer.BYTES;

  private final int[] firstPart = new int[PartKind.COUNT];
  private final List<List<byte[]>> parts = new ArrayList<>();
  private final int firstSeries;

  /** The part ordinals of all series, concatenated. */
  private final ImmutableIntArray.Builder ordinals = ImmutableIntArray.builder();

  private final ImmutableIntArray.Builder described = ImmutableIntArray.builder();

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
   * @param ordinals the ordinals of the series' parts, indexed by kind
   */
  public void addSeries(int[] ordinals) {
    this.ordinals.addAll(ordinals);
  }

  /** Records that late metadata gave a series, possibly an earlier one, another metric ordinal. */
  public void addDescribed(int series, int metric) {
    described.add(series).add(metric);
  }

  /** The pairs of {@link #addDescribed}, concatenated. They apply after the new series. */
  public ImmutableIntArray described() {
    return described.build();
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
    ImmutableIntArray all = ordinals.build();
    return new AbstractList<>() {
      @Override
      public int[] get(int index) {
        return all.subArray(index * PartKind.COUNT, (index + 1) * PartKind.COUNT).toArray();
      }

      @Override
      public int size() {
        return all.length() / PartKind.COUNT;
      }
    };
  }

  /** Splits these definitions into small consecutive ones. All parts precede the series. */
  void forEachPiece(Consumer<Definitions> visitor) {
    Splitter splitter = new Splitter(new Definitions(firstPart, firstSeries), visitor);
    for (PartKind kind : PartKind.all()) {
      parts(kind).forEach(part -> splitter.pieceFor(part.length).addPart(kind, part));
    }
    series().forEach(series -> splitter.pieceFor(SERIES_BYTES).addSeries(series));
    ImmutableIntArray pairs = described();
    for (int i = 0; i < pairs.length(); i += 2) {
      splitter.pieceFor(2 * Integer.BYTES).addDescribed(pairs.get(i), pairs.get(i + 1));
    }
    visitor.accept(splitter.piece);
  }

  /** The numbers of earlier parts of each kind, and of earlier series. */
  public List<Integer> counts() {
    return IntStream.concat(Arrays.stream(firstPart), IntStream.of(firstSeries)).boxed().toList();
  }

  /** The empty definitions that follow these. */
  public Definitions next() {
    int[] next = new int[PartKind.COUNT];
    Arrays.setAll(next, kind -> firstPart[kind] + parts.get(kind).size());
    return new Definitions(next, firstSeries + series().size());
  }

  private static final class Splitter {
    final Consumer<Definitions> visitor;
    Definitions piece;
    long sizeBytes;

    Splitter(Definitions first, Consumer<Definitions> visitor) {
      this.piece = first;
      this.visitor = visitor;
    }

    Definitions pieceFor(int addedBytes) {
      if (sizeBytes >= PIECE_BYTES) {
        visitor.accept(piece);
        piece = piece.next();
        sizeBytes = 0;
      }
      sizeBytes += addedBytes;
      return piece;
    }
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
    VectorEncoder encoder = new VectorEncoder(Effort.FULL);
    encodeRows(encoder, ordinals.build(), PartKind.COUNT, out);
    if (!described().isEmpty()) {
      encodeRows(encoder, described(), 2, out);
    }
  }

  private static void encodeRows(
      VectorEncoder encoder, ImmutableIntArray rows, int width, ByteOutput out) {
    long[] values = new long[rows.length() / width];
    out.varint(values.length);
    for (int column = 0; column < width; column++) {
      for (int row = 0; row < values.length; row++) {
        values[row] = rows.get(row * width + column);
      }
      VectorColumns.encode(encoder, values, values.length, out);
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
    decodeRows(in, PartKind.COUNT, definitions.ordinals);
    if (in.remaining() > 0) {
      decodeRows(in, 2, definitions.described);
    }
    return definitions;
  }

  private static void decodeRows(ByteInput in, int width, ImmutableIntArray.Builder rows) {
    int count = in.size();
    VectorDecoder decoder = new VectorDecoder();
    int[][] columns = new int[width][];
    Arrays.setAll(columns, _ -> VectorColumns.decodeInts(decoder, in, count));
    for (int row = 0; row < count; row++) {
      for (int[] column : columns) {
        rows.add(column[row]);
      }
    }
  }
}
