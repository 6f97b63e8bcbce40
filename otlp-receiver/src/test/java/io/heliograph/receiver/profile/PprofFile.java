package io.heliograph.receiver.profile;

import com.google.common.base.Splitter;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Writes a small pprof file. */
final class PprofFile {
  private final WireWriter out = new WireWriter();
  private final List<String> strings = new ArrayList<>(List.of(""));
  private long nextId = 100;

  /**
   * @param types each like {@code cpu/nanoseconds}
   */
  PprofFile(String... types) {
    for (String type : types) {
      type(1, type);
    }
  }

  PprofFile period(String type, long period) {
    type(11, type);
    out.varint(number(12), period);
    return this;
  }

  PprofFile time(long unixNanos, long durationNanos) {
    out.varint(number(9), unixNanos).varint(number(10), durationNanos);
    return this;
  }

  /** A location, with the innermost of its inlined functions first. */
  long location(String... functions) {
    long first = nextId;
    for (String name : functions) {
      out.begin(message(5))
          .varint(number(1), nextId++)
          .varint(number(2), string(name))
          .varint(number(4), string("main.go"))
          .end();
    }
    out.begin(message(4)).varint(number(1), nextId);
    for (long id = first; id < nextId; id++) {
      out.begin(message(4)).varint(number(1), id).varint(number(2), 7).end();
    }
    out.end();
    return nextId++;
  }

  long address(String file, long mappedAt, long fileOffset, long address) {
    out.begin(message(3))
        .varint(number(1), nextId)
        .varint(number(2), mappedAt)
        .varint(number(4), fileOffset)
        .varint(number(5), string(file))
        .end();
    out.begin(message(4))
        .varint(number(1), nextId)
        .varint(number(2), nextId)
        .varint(number(3), address)
        .end();
    return nextId++;
  }

  PprofFile sample(String function, long... values) {
    return sample(new long[] {location(function)}, Map.of(), values);
  }

  PprofFile sample(long[] locations, Map<String, ?> labels, long... values) {
    out.begin(message(2)).begin(message(1));
    LongStream.of(locations).forEach(out::varintValue);
    out.end();
    LongStream.of(values).forEach(value -> out.varint(number(2), value));
    new TreeMap<>(labels)
        .forEach((key, value) -> {
          out.begin(message(3)).varint(number(1), string(key));
          if (value instanceof Integer count) {
            out.varint(number(3), count);
          } else {
            out.varint(number(2), string(value.toString()));
          }
          out.end();
        });
    out.end();
    return this;
  }

  byte[] bytes() {
    WireWriter file = new WireWriter().raw(out.array(), 0, out.size());
    strings.forEach(text -> file.string(message(6), text));
    return file.toByteArray();
  }

  private void type(int field, String type) {
    List<String> parts = Splitter.on('/').splitToList(type);
    out.begin(message(field))
        .varint(number(1), string(parts.get(0)))
        .varint(number(2), string(parts.get(1)))
        .end();
  }

  private int string(String text) {
    if (!strings.contains(text)) {
      strings.add(text);
    }
    return strings.indexOf(text);
  }

  static int message(int field) {
    return WireType.tag(field, WireType.LENGTH_DELIMITED);
  }

  static int number(int field) {
    return WireType.tag(field, WireType.VARINT);
  }
}
