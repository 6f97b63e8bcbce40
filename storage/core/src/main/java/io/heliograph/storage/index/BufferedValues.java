package io.heliograph.storage.index;

import static java.util.Objects.requireNonNull;

import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.EmptyDocValuesProducer;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SortedSetDocValues;

/**
 * The numbers and tallies of buffered pages as Lucene doc values. Confined to the thread of its
 * owner.
 */
final class BufferedValues extends EmptyDocValuesProducer {

  private final PageBuffer buffer;
  private final BufferedTallies tallies;

  BufferedValues(PageBuffer buffer) {
    this.buffer = buffer;
    this.tallies = new BufferedTallies(buffer.tallies());
  }

  @Override
  public NumericDocValues getNumeric(FieldInfo field) {
    PageNumbers numbers = requireNonNull(buffer.numbers().get(field.name));
    PageCursor cursor = numbers.pages();
    return new NumericDocValues() {

      @Override
      public long longValue() {
        return numbers.at(cursor.page());
      }

      @Override
      public boolean advanceExact(int target) {
        return cursor.moveTo(target);
      }

      @Override
      public int advance(int target) {
        return cursor.advance(target);
      }

      @Override
      public int nextDoc() {
        return cursor.advance(docID() + 1);
      }

      @Override
      public int docID() {
        return cursor.page();
      }

      @Override
      public long cost() {
        return cursor.count();
      }
    };
  }

  /** The tally keys are the only sorted set field. */
  @Override
  public SortedSetDocValues getSortedSet(FieldInfo field) {
    return tallies.keys();
  }

  /** The tally row counts are the only binary field. */
  @Override
  public BinaryDocValues getBinary(FieldInfo field) {
    return tallies.rows();
  }

  @Override
  public void checkIntegrity() {}

  @Override
  public void close() {}
}
