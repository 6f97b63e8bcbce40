package io.heliograph.query.shard.codec;

import com.google.common.collect.ImmutableList;
import io.heliograph.base.encoding.ByteInput;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The codecs of arrays, collections, maps and optionals: a count, and then the elements. */
final class ContainerCodecs {

  private ContainerCodecs() {}

  /**
   * @param arguments the codecs of the type's arguments
   * @return empty if the type is not a supported container
   */
  static Optional<ShardCodec<?>> of(Class<?> type, List<ShardCodec<Object>> arguments) {
    return Optional.ofNullable(
        switch (arguments.size()) {
          case 1 -> {
            ShardCodec<Object> element = arguments.getFirst();
            if (type == Optional.class) {
              yield collection(element, ArrayList::new)
                  .<Optional<Object>>map(
                      value -> value.stream().toList(), all -> all.stream().findFirst());
            } else if (type == ImmutableList.class) {
              yield collection(element, ArrayList::new)
                  .<Collection<Object>>map(all -> all, ImmutableList::copyOf);
            } else if (type.isAssignableFrom(ArrayList.class)) {
              yield collection(element, ArrayList::new);
            } else if (type.isAssignableFrom(LinkedHashSet.class)) {
              yield collection(element, LinkedHashSet::new);
            }
            yield type.isAssignableFrom(TreeSet.class) ? collection(element, TreeSet::new) : null;
          }
          case 2 -> {
            if (type.isAssignableFrom(LinkedHashMap.class)) {
              yield map(arguments.get(0), arguments.get(1), LinkedHashMap::new);
            }
            yield type.isAssignableFrom(TreeMap.class)
                ? map(arguments.get(0), arguments.get(1), TreeMap::new)
                : null;
          }
          default -> null;
        });
  }

  private static ShardCodec<Collection<Object>> collection(
      ShardCodec<Object> element, Supplier<Collection<Object>> empty) {
    return new ShardCodec<>(
        (values, out) -> {
          out.varint(values.size());
          values.forEach(value -> element.write(value, out));
        },
        in -> {
          Collection<Object> values = empty.get();
          for (int remaining = in.count(); remaining > 0; remaining--) {
            values.add(element.read(in));
          }
          return values;
        });
  }

  private static ShardCodec<Map<Object, Object>> map(
      ShardCodec<Object> keys, ShardCodec<Object> values, Supplier<Map<Object, Object>> empty) {
    return new ShardCodec<>(
        (map, out) -> {
          out.varint(map.size());
          map.forEach((key, value) -> {
            keys.write(key, out);
            values.write(value, out);
          });
        },
        in -> {
          Map<Object, Object> map = empty.get();
          for (int remaining = in.count(); remaining > 0; remaining--) {
            map.put(keys.read(in), values.read(in));
          }
          return map;
        });
  }

  static ShardCodec<Object> array(Class<?> elementType, ShardCodec<Object> element) {
    return new ShardCodec<>(
        (array, out) -> {
          int length = Array.getLength(array);
          out.varint(length);
          for (int i = 0; i < length; i++) {
            element.write(Array.get(array, i), out);
          }
        },
        in -> {
          int length = in.count();
          Object array = Array.newInstance(elementType, length);
          for (int i = 0; i < length; i++) {
            Array.set(array, i, element.read(in));
          }
          return array;
        });
  }

  static ShardCodec<Object> nullable(ShardCodec<Object> present) {
    return new ShardCodec<>(
        (value, out) -> {
          out.u8(value == null ? 0 : 1);
          if (value != null) {
            present.write(value, out);
          }
        },
        in -> readNullable(present, in));
  }

  @SuppressWarnings("NullAway") // The value goes to a place that is annotated as nullable.
  private static Object readNullable(ShardCodec<Object> present, ByteInput in) {
    return in.u8() == 0 ? null : present.read(in);
  }
}
