package io.heliograph.storage.index;

import java.io.IOException;
import java.util.Map;
import org.apache.lucene.codecs.DocValuesProducer;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DocValuesSkipper;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FilterCodecReader;
import org.apache.lucene.index.FilterNumericDocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * A view of selected pages of an index segment after they were copied to another page file: the
 * same terms, numbers and tallies, at new offsets. Input for {@link
 * org.apache.lucene.index.IndexWriter#addIndexes(CodecReader...)}. Confined to one thread.
 */
final class MovedPages extends FilterCodecReader {

  private final Map<Long, Long> offsets;
  private final FixedBitSet moved;

  /**
   * @param offsets maps old page offsets to new ones; other pages are omitted
   */
  MovedPages(CodecReader pages, Map<Long, Long> offsets) throws IOException {
    super(pages);
    this.offsets = offsets;
    this.moved = new FixedBitSet(pages.maxDoc());
    NumericDocValues old = pages.getNumericDocValues(PageFields.OFFSET);
    for (int page = 0; page < pages.maxDoc(); page++) {
      if (old != null && old.advanceExact(page) && offsets.containsKey(old.longValue())) {
        moved.set(page);
      }
    }
  }

  @Override
  public Bits getLiveDocs() {
    return moved;
  }

  @Override
  public int numDocs() {
    return moved.cardinality();
  }

  @Override
  public DocValuesProducer getDocValuesReader() {
    return new Numbers(in.getDocValuesReader());
  }

  @Override
  public @Nullable CacheHelper getCoreCacheHelper() {
    return null;
  }

  @Override
  public @Nullable CacheHelper getReaderCacheHelper() {
    return null;
  }

  /** The doc values of the pages, with the offsets replaced. */
  private final class Numbers extends DocValuesProducer {

    private final DocValuesProducer old;

    Numbers(DocValuesProducer old) {
      this.old = old;
    }

    @Override
    public NumericDocValues getNumeric(FieldInfo field) throws IOException {
      NumericDocValues values = old.getNumeric(field);
      return field.name.equals(PageFields.OFFSET) ? new Offsets(values) : values;
    }

    @Override
    public BinaryDocValues getBinary(FieldInfo field) throws IOException {
      return old.getBinary(field);
    }

    @Override
    public SortedDocValues getSorted(FieldInfo field) throws IOException {
      return old.getSorted(field);
    }

    @Override
    public SortedNumericDocValues getSortedNumeric(FieldInfo field) throws IOException {
      return old.getSortedNumeric(field);
    }

    @Override
    public SortedSetDocValues getSortedSet(FieldInfo field) throws IOException {
      return old.getSortedSet(field);
    }

    @Override
    public DocValuesSkipper getSkipper(FieldInfo field) throws IOException {
      return old.getSkipper(field);
    }

    @Override
    public void checkIntegrity() throws IOException {
      old.checkIntegrity();
    }

    /** The segment's own reader closes what it opened. */
    @Override
    public void close() {}
  }

  private final class Offsets extends FilterNumericDocValues {

    Offsets(NumericDocValues old) {
      super(old);
    }

    /** Also called for omitted pages. */
    @Override
    public long longValue() throws IOException {
      return offsets.getOrDefault(in.longValue(), 0L);
    }
  }
}
