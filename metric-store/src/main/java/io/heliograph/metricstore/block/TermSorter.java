package io.heliograph.metricstore.block;

import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.paged.ByteTableWriter;
import io.heliograph.metricstore.paged.Spill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;

/**
 * Turns the parts of one kind into sorted terms with their postings. Confined to one thread.
 *
 * <p>With churn, a day has more terms than fit into the heap. So whenever the buffer is full, its
 * terms go to the spill as a sorted batch, and the batches are merged at the end. Parts arrive in
 * order, so a term's postings are those of its batches, concatenated. The result does not depend on
 * the size of the buffer.
 */
final class TermSorter {

  static final int BUFFER_BYTES = 16 << 20;

  /** The memory of a term's objects. */
  private static final int TERM_BYTES = 160;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Term(byte[] bytes, Postings postings) {}

  private record Batch(int number, ByteTableWriter.Cursor terms) {}

  private final PartKind kind;
  private final Spill spill;
  private final int bufferBytes;
  private final TermExtractor extractor = new TermExtractor();
  private final List<Term> terms = new ArrayList<>();
  private final List<Batch> batches = new ArrayList<>();
  private ByteKeys numbers = new ByteKeys();
  private long sizeBytes;
  private int partCount;

  TermSorter(PartKind kind, Spill spill, int bufferBytes) {
    this.kind = kind;
    this.spill = spill;
    this.bufferBytes = bufferBytes;
  }

  /** Adds the part with the next ordinal. */
  void add(byte[] part) {
    extractor.extract(kind, part, this::addTerm);
    partCount++;
    if (sizeBytes > bufferBytes) {
      spillBatch();
    }
  }

  private void addTerm(byte[] term, int length) {
    int hash = ByteKeys.hash(term, 0, length);
    int number = numbers.find(hash, term, 0, length);
    if (number < 0) {
      number = terms.size();
      numbers.add(hash, term, 0, length, number);
      terms.add(new Term(Arrays.copyOf(term, length), new Postings()));
      sizeBytes += TERM_BYTES + 2L * length;
    }
    Postings postings = terms.get(number).postings;
    sizeBytes -= postings.sizeBytes();
    postings.add(partCount);
    sizeBytes += postings.sizeBytes();
  }

  private void spillBatch() {
    ByteTableWriter batch = new ByteTableWriter(false, spill, BlockLayout.FAST_LEVEL);
    drain((term, postings) -> batch.add(term, postings.encode()));
    batches.add(new Batch(batches.size(), batch.cursor()));
  }

  private void drain(BiConsumer<byte[], Postings> sink) {
    terms.sort((a, b) -> Arrays.compareUnsigned(a.bytes, b.bytes));
    terms.forEach(term -> sink.accept(term.bytes, term.postings));
    terms.clear();
    numbers = new ByteKeys();
    sizeBytes = 0;
  }

  /** Passes all terms to the sink, in order. */
  void finish(BiConsumer<byte[], Postings> sink) {
    if (batches.isEmpty()) {
      drain(sink);
    } else {
      spillBatch();
      mergeBatches(sink);
    }
  }

  private void mergeBatches(BiConsumer<byte[], Postings> sink) {
    PriorityQueue<Batch> queue =
        new PriorityQueue<>(
            Comparator.comparing((Batch batch) -> batch.terms.key(), Arrays::compareUnsigned)
                .thenComparingInt(Batch::number));
    batches.forEach(batch -> advance(batch, queue));
    while (!queue.isEmpty()) {
      byte[] term = queue.element().terms.key();
      Postings postings = new Postings();
      while (!queue.isEmpty() && Arrays.equals(queue.element().terms.key(), term)) {
        Batch batch = queue.remove();
        Postings.forEach(batch.terms.value(), partCount, postings::add);
        advance(batch, queue);
      }
      sink.accept(term, postings);
    }
  }

  private static void advance(Batch batch, PriorityQueue<Batch> queue) {
    if (batch.terms.next()) {
      queue.add(batch);
    }
  }
}
