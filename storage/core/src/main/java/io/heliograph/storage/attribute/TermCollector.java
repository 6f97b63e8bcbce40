package io.heliograph.storage.attribute;

import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.page.BitColumnBuilder;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.ColumnBuilder;
import io.heliograph.storage.page.DoubleColumnBuilder;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.Slice;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Builds the index terms of attribute columns. Confined to one thread. */
final class TermCollector {

  /** Codes, ports and counts repeat, and their terms are built only once. */
  private static final int SMALL_MAX = 0xffff;

  private final PageTerms.TermSet keyTerms;
  private final PageTerms.TermSet valueTerms;
  private final AttributeTerms term = new AttributeTerms();
  private final Level level;

  TermCollector(PageTerms terms, Level level) {
    this.keyTerms = terms.field(AttributeTerms.KEY_FIELD);
    this.valueTerms = terms.field(AttributeTerms.VALUE_FIELD);
    this.level = level;
  }

  void collect(Bytes key, ValueType type, @Nullable ColumnBuilder column) {
    key(key, type);
    switch (column) {
      case LongColumnBuilder longs -> longs(key, longs);
      case DoubleColumnBuilder doubles -> doubles(key, doubles);
      case BitColumnBuilder bits -> bits(key, bits);
      case BytesColumnBuilder bytes -> {
        if (type == ValueType.ARRAY) {
          arrays(key, bytes.entries());
        } else {
          bytes(key, type, bytes);
        }
      }
      case null -> {}
    }
  }

  private void key(Bytes key, ValueType type) {
    term.key(key, level, type);
    keyTerms.add(term.buffer(), 0, term.length());
  }

  /** Filters match array elements, so each element is indexed like a scalar value. */
  private void arrays(Bytes key, BytesDictionary entries) {
    ArrayView array = new ArrayView();
    Slice message = new Slice();
    for (int entry = 0; entry < entries.size(); entry++) {
      array.wrap(message.wrap(entries.data(), entries.start(entry), entries.length(entry)));
      for (int i = 0; i < array.size(); i++) {
        element(key, array.at(i));
      }
    }
  }

  private void element(Bytes key, AnyValueView element) {
    switch (element.type()) {
      case STRING -> element(key, ValueType.STRING, element.content());
      case BYTES -> element(key, ValueType.BYTES, element.content());
      case INT -> {
        key(key, ValueType.INT);
        number(key, element.intValue());
      }
      case DOUBLE -> {
        key(key, ValueType.DOUBLE);
        Long whole = AttributeTerms.wholeNumber(element.doubleValue());
        if (whole != null) {
          number(key, whole);
        }
      }
      case BOOL -> {
        key(key, ValueType.BOOL);
        term.bool(key, element.boolValue());
        valueTerms.add(term.buffer(), 0, term.length());
      }
      case EMPTY, ARRAY, KVLIST, STRING_INDEX -> {}
    }
  }

  private void element(Bytes key, ValueType type, Slice content) {
    key(key, type);
    term.bytes(key, type, content.array(), content.offset(), content.length());
    valueTerms.add(term.buffer(), 0, term.length());
  }

  private void longs(Bytes key, LongColumnBuilder column) {
    BitSet seen = new BitSet();
    for (int i = 0; i < column.count(); i++) {
      long value = column.at(i);
      if (value < 0 || value > SMALL_MAX) {
        number(key, value);
      } else if (!seen.get((int) value)) {
        seen.set((int) value);
        number(key, value);
      }
    }
  }

  private void doubles(Bytes key, DoubleColumnBuilder column) {
    for (int i = 0; i < column.count(); i++) {
      Long whole = AttributeTerms.wholeNumber(column.at(i));
      if (whole != null) {
        number(key, whole);
      }
    }
  }

  private void number(Bytes key, long value) {
    term.number(key, value);
    valueTerms.add(term.buffer(), 0, term.length());
  }

  private void bits(Bytes key, BitColumnBuilder column) {
    boolean[] seen = new boolean[2];
    for (int i = 0; i < column.count(); i++) {
      seen[column.at(i) ? 1 : 0] = true;
    }
    for (int value = 0; value < 2; value++) {
      if (seen[value]) {
        term.bool(key, value == 1);
        valueTerms.add(term.buffer(), 0, term.length());
      }
    }
  }

  private void bytes(Bytes key, ValueType type, BytesColumnBuilder column) {
    if (!AttributeTerms.hasValueTerms(type)) {
      return;
    }
    BytesDictionary entries = column.entries();
    for (int entry = 0; entry < entries.size(); entry++) {
      term.bytes(key, type, entries.data(), entries.start(entry), entries.length(entry));
      valueTerms.add(term.buffer(), 0, term.length());
    }
  }
}
