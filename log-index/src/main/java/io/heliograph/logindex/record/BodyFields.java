package io.heliograph.logindex.record;

import io.heliograph.logindex.body.BodyFieldReader;
import io.heliograph.logindex.body.BodySyntax;
import io.heliograph.logindex.body.ValueSink;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.PageReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The values at a path in the bodies of one type, as temporary columns. Confined to the thread that
 * reads the page.
 */
final class BodyFields {

  private static final ColumnKey TEXTS = ColumnKey.intrinsic("text");
  private static final ColumnKey INTEGERS = ColumnKey.intrinsic("int");
  private static final ColumnKey REALS = ColumnKey.intrinsic("double");
  private static final ColumnKey BOOLS = ColumnKey.intrinsic("bool");

  /** Searches the body in a slice of a byte array. */
  interface Search {
    void run(BodyFieldReader reader, byte[] source, int offset, int length);
  }

  /** Values and the entry that each was found in. */
  // Never compared.
  @SuppressWarnings("ArrayRecordComponent")
  private record Found(Values values, int[] entries) {}

  private final TypedBodies bodies;
  private final List<Found> found;

  private BodyFields(TypedBodies bodies, List<Found> found) {
    this.bodies = bodies;
    this.found = found;
  }

  static BodyFields find(String path, TypedBodies bodies, int rowCount, Search search) {
    try (Collector collector = new Collector()) {
      BodyFieldReader reader = new BodyFieldReader(path, BodySyntax.STANDARD, collector);
      BytesColumn column = bodies.column();
      for (int entry = 0; entry < column.entryCount(); entry++) {
        collector.entry = entry;
        search.run(reader, column.data(), column.start(entry), column.length(entry));
      }
      return new BodyFields(
          bodies, collector.found(bodies.rowsOfEntries(rowCount), column.entryCount()));
    }
  }

  List<Values> values() {
    return found.stream().map(Found::values).toList();
  }

  /** Visits the values, each with the total weight of its rows. */
  void weigh(long[] rowWeights, BiConsumer<Values, long[]> sink) {
    long[] weights = bodies.weighEntries(rowWeights);
    for (Found part : found) {
      sink.accept(
          part.values(),
          Arrays.stream(part.entries()).mapToLong(entry -> weights[entry]).toArray());
    }
  }

  /** Collects values into columns. */
  private static final class Collector implements ValueSink, AutoCloseable {

    private final PageBuilder builder = new PageBuilder(PageOptions.LIVE);
    private final Entries ofTexts = new Entries();
    private final Entries ofIntegers = new Entries();
    private final Entries ofReals = new Entries();
    private final Entries ofBools = new Entries();
    private final Entries ofOthers = new Entries();
    private int entry;

    @Override
    public void text(byte[] utf8, int offset, int length) {
      ofTexts.add(entry);
      builder.bytes(TEXTS).add(utf8, offset, length);
    }

    @Override
    public void integer(long value) {
      ofIntegers.add(entry);
      builder.longs(INTEGERS).add(value);
    }

    @Override
    public void real(double value) {
      ofReals.add(entry);
      builder.doubles(REALS).addBits(Double.doubleToRawLongBits(value));
    }

    @Override
    public void bool(boolean value) {
      ofBools.add(entry);
      builder.bits(BOOLS).add(value);
    }

    @Override
    public void other() {
      ofOthers.add(entry);
    }

    List<Found> found(ValueRows rowsOfEntries, int entryCount) {
      PageReader page = builder.snapshot();
      List<Found> parts = new ArrayList<>();
      for (Entries entries : List.of(ofTexts, ofIntegers, ofReals, ofBools, ofOthers)) {
        if (entries.count > 0) {
          int[] of = entries.toArray();
          ValueRows rows = ValueRows.parents(of, entryCount).andThen(rowsOfEntries);
          parts.add(new Found(values(entries, page, rows), of));
        }
      }
      return parts;
    }

    private Values values(Entries entries, PageReader page, ValueRows rows) {
      if (entries == ofTexts) {
        return new Values.Text(page.bytes(TEXTS), rows);
      }
      if (entries == ofIntegers) {
        return new Values.Longs(page.longs(INTEGERS), rows);
      }
      if (entries == ofReals) {
        return new Values.Doubles(page.doubles(REALS), rows);
      }
      return entries == ofBools
          ? new Values.Flags(page.bits(BOOLS), rows)
          : new Values.Empty(entries.count, rows);
    }

    @Override
    public void close() {
      builder.close();
    }
  }

  /** A growing list of entry numbers. */
  private static final class Entries {
    private int[] entries = new int[64];
    private int count;

    void add(int entry) {
      if (count == entries.length) {
        entries = Arrays.copyOf(entries, count * 2);
      }
      entries[count++] = entry;
    }

    int[] toArray() {
      return Arrays.copyOf(entries, count);
    }
  }
}
