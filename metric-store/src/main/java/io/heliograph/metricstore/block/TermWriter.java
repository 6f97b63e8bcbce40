package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.index.PartKind;
import java.util.Arrays;

/** Writes the terms of one kind of part for {@link BlockTerms}. Confined to one thread. */
final class TermWriter {

  /** Longer postings are in a table of their own, so that listing terms does not read them. */
  private static final int INLINE_BYTES_MAX = 16;

  private final PartKind kind;
  private final IndexWriter index;
  private final ByteOutput value = new ByteOutput(64);

  /** The start of the last term, up to the end of its attribute key or field name. */
  private byte[] prefix = {};

  private int termsOfPrefix;

  TermWriter(PartKind kind, IndexWriter index) {
    this.kind = kind;
    this.index = index;
  }

  /** Appends a term, which must be greater than the previous one. */
  void add(byte[] term, Postings postings) {
    count(term);
    byte[] runs = postings.encode();
    value.clear();
    if (runs.length <= INLINE_BYTES_MAX) {
      value.varint(2L * postings.count());
      value.bytes(runs);
    } else {
      value.varint(2L * postings.count() + 1);
      value.varint(index.table(Bytes.POSTINGS).size());
      index.table(Bytes.POSTINGS).addValue(runs);
    }
    index.table(Bytes.TERMS).add(BlockTerms.key(kind, term), value.toByteArray());
  }

  private void count(byte[] term) {
    ByteInput in = new ByteInput(term, 1);
    in.skip(in.size());
    if (!Arrays.equals(prefix, 0, prefix.length, term, 0, in.position())) {
      finish();
      prefix = Arrays.copyOf(term, in.position());
    }
    termsOfPrefix++;
  }

  /** Writes the number of terms of the last key. */
  void finish() {
    if (termsOfPrefix > 0) {
      value.clear();
      value.varint(termsOfPrefix);
      index.table(Bytes.KEYS).add(BlockTerms.key(kind, prefix), value.toByteArray());
      termsOfPrefix = 0;
    }
  }
}
