package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.paged.ByteTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/** A sealed block's terms for one kind of part, in sorted order. Thread-safe. */
final class BlockTerms implements TermLookup {

  /** The byte with which the terms of all attributes start. */
  private static final byte[] ATTRIBUTES = Arrays.copyOf(SeriesTerm.attributePrefix(""), 1);

  private final PartKind kind;
  private final int partCount;
  private final ByteTable keys;
  private final ByteTable terms;
  private final ByteTable postings;

  BlockTerms(PartKind kind, IndexTables tables) {
    this.kind = kind;
    partCount = tables.partCount(kind);
    keys = tables.table(Bytes.KEYS);
    terms = tables.table(Bytes.TERMS);
    postings = tables.table(Bytes.POSTINGS);
  }

  /** All kinds share the tables, so a key starts with its kind. */
  static byte[] key(PartKind kind, byte[] term) {
    byte[] key = new byte[1 + term.length];
    key[0] = (byte) kind.index();
    System.arraycopy(term, 0, key, 1, term.length);
    return key;
  }

  @Override
  public void find(byte[] term, IntConsumer parts) {
    terms.find(key(kind, term)).ifPresent(value -> new StoredParts(value).forEach(parts));
  }

  @Override
  public int count(byte[] term) {
    return terms.find(key(kind, term)).map(value -> new StoredParts(value).count()).orElse(0);
  }

  @Override
  public void scan(byte[] prefix, TermVisitor visitor) {
    terms.scan(
        key(kind, prefix),
        (key, value) -> visitor.term(key, 1, key.length - 1, new StoredParts(value)));
  }

  @Override
  public boolean anyTerm(byte[] prefix, TermPredicate test) {
    return terms.anyMatch(
        key(kind, prefix),
        (key, value) -> test.term(key, 1, key.length - 1, new StoredParts(value)));
  }

  @Override
  public List<String> keys() {
    List<String> found = new ArrayList<>();
    byte[] prefix = key(kind, ATTRIBUTES);
    keys.scan(
        prefix, (key, _) -> found.add(keys.decoding(new ByteInput(key, prefix.length)::string)));
    return found;
  }

  @Override
  public int valueCount(String key) {
    return keys.find(key(kind, SeriesTerm.attributePrefix(key)))
        .map(value -> keys.decoding(value::size))
        .orElse(0);
  }

  /** A term's value; see {@link Bytes#TERMS}. */
  private final class StoredParts implements Parts {

    private final ByteInput value;

    StoredParts(ByteInput value) {
      this.value = value;
    }

    private ByteInput fromStart() {
      return new ByteInput(value.array(), value.position(), value.remaining());
    }

    private ByteInput runs() {
      ByteInput in = fromStart();
      return (in.varint() & 1) == 0 ? in : postings.value(in.size());
    }

    @Override
    public int count() {
      return terms.decoding(() -> Math.toIntExact(fromStart().varint() >>> 1));
    }

    @Override
    public void forEach(IntConsumer visitor) {
      forEachRun((from, to) -> {
        for (int part = from; part < to; part++) {
          visitor.accept(part);
        }
      });
    }

    // Not within decoding(): it would report a bug in the visitor as corruption.
    @Override
    public void forEachRun(RunVisitor visitor) {
      try {
        Postings.forEachRun(runs(), partCount, visitor);
      } catch (CorruptBytesException e) {
        throw terms.corrupt(e);
      }
    }

    @Override
    public boolean anyMatch(IntPredicate test) {
      try {
        return Postings.anyMatch(runs(), partCount, test);
      } catch (CorruptBytesException e) {
        throw terms.corrupt(e);
      }
    }
  }
}
