package io.heliograph.metricstore.span;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.location.Location;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import java.util.List;

/**
 * The name in an instance's {@link StepKey}: the instance, followed by a separator and a string for
 * each kind of {@link Location}. They become labels of the instance's series, so they add no
 * series. An instance without locations has no separator. Confined to one thread.
 */
final class InstanceName {
  private static final List<byte[]> ATTRIBUTES =
      Location.Kind.ALL.stream().map(kind -> kind.attribute().getBytes(UTF_8)).toList();

  private final ByteOutput joined = new ByteOutput(256);
  private final Slice name = new Slice();

  /** The name of a resource, valid until the next call; empty if it names no instance. */
  Slice of(AttributesView resource) {
    joined.clear();
    append(ResourceLabels.instance(resource));
    int end = joined.length();
    boolean hasNode = false;
    for (int i = 0; i < ATTRIBUTES.size() && end > 0; i++) {
      Location.Kind kind = Location.Kind.ALL.get(i);
      Slice value = ResourceLabels.text(resource, ATTRIBUTES.get(i));
      joined.u8(StepKey.SEPARATOR);
      // A truncated name would look like another location.
      if (!value.isEmpty()
          && !(kind == Location.Kind.HOST && hasNode)
          && joined.length() + value.length() <= StepKey.TEXT_BYTES_MAX) {
        append(value);
        end = joined.length();
        hasNode |= kind == Location.Kind.NODE;
      }
    }
    return name.wrap(joined.array(), 0, end);
  }

  private void append(Slice text) {
    joined.bytes(text.array(), text.offset(), text.length());
  }

  static Slice instance(Slice name, Slice into) {
    return part(name, 0, into);
  }

  /** Empty if the name has no such location. */
  static Slice location(Slice name, Location.Kind kind, Slice into) {
    return part(name, 1 + Location.Kind.ALL.indexOf(kind), into);
  }

  private static Slice part(Slice name, int index, Slice into) {
    int start = name.offset();
    for (int i = 0; i < index; i++) {
      start = Math.min(name.end(), partEnd(name, start) + 1);
    }
    return into.wrap(name.array(), start, partEnd(name, start) - start);
  }

  private static int partEnd(Slice name, int start) {
    int end = start;
    while (end < name.end() && name.array()[end] != StepKey.SEPARATOR) {
      end++;
    }
    return end;
  }
}
