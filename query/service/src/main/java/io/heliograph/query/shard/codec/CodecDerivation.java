package io.heliograph.query.shard.codec;

import static java.util.Objects.requireNonNull;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import io.heliograph.base.warning.Warning;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedTypeVariable;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives the codec of one type and of all types that it contains. Confined to one thread. */
final class CodecDerivation {

  private record Key(Class<?> type, List<ShardCodec<Object>> arguments) {}

  private final Map<Class<?>, ShardCodecs.Custom> custom;
  private final Map<Key, ShardCodec<Object>> finished = new HashMap<>();
  private final Map<Key, ShardCodec<Object>> forwarding = new HashMap<>();

  CodecDerivation(Map<Class<?>, ShardCodecs.Custom> custom) {
    this.custom = custom;
  }

  @SuppressWarnings("unchecked") // The codec was derived from this type.
  <T> ShardCodec<T> of(Class<T> type) {
    return (ShardCodec<T>) of(new Key(Primitives.wrap(type), List.of()));
  }

  /** Whether a type that was derived so far contains warnings. */
  boolean hasWarnings() {
    return finished.containsKey(new Key(Warning.class, List.of()));
  }

  /** A recursive type refers to itself through a codec that forwards to the finished one. */
  private ShardCodec<Object> of(Key key) {
    ShardCodec<Object> known = finished.getOrDefault(key, forwarding.get(key));
    if (known != null) {
      return known;
    }
    forwarding.put(
        key,
        new ShardCodec<>(
            (value, out) -> requireNonNull(finished.get(key)).write(value, out),
            in -> requireNonNull(finished.get(key)).read(in)));
    ShardCodec<Object> codec = derive(key.type, key.arguments).untyped();
    finished.put(key, codec);
    return codec;
  }

  private ShardCodec<?> derive(Class<?> type, List<ShardCodec<Object>> arguments) {
    Optional<ShardCodec<?>> known =
        Optional.ofNullable(custom.get(type))
            .<ShardCodec<?>>map(added -> added.factory().apply(this))
            .or(() -> ValueCodecs.of(type))
            .or(() -> ContainerCodecs.of(type, arguments));
    if (known.isPresent()) {
      return known.get();
    } else if (type.isArray()) {
      return ContainerCodecs.array(type.componentType(), of(type.componentType()).untyped());
    } else if (type.isRecord()) {
      return ofRecord(type, arguments);
    } else if (type.isSealed()) {
      return ofSealed(type);
    }
    throw new IllegalStateException(
        "no codec for %s (expected: a record, or a type added to ShardCodecs)"
            .formatted(type.getName()));
  }

  private ShardCodec<Object> ofRecord(Class<?> type, List<ShardCodec<Object>> arguments) {
    Map<Type, ShardCodec<Object>> variables = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      variables.put(type.getTypeParameters()[i], arguments.get(i));
    }
    return RecordCodec.of(
        type,
        Arrays.stream(type.getRecordComponents())
            .map(component -> of(component.getAnnotatedType(), variables))
            .toList());
  }

  private ShardCodec<Object> of(AnnotatedType use, Map<Type, ShardCodec<Object>> variables) {
    Class<?> raw = TypeToken.of(use.getType()).getRawType();
    ShardCodec<Object> codec =
        switch (use) {
          case AnnotatedTypeVariable _ ->
              requireNonNull(variables.get(use.getType()), "the argument of a type variable");
          case AnnotatedWildcardType any -> of(any.getAnnotatedUpperBounds()[0], variables);
          case AnnotatedArrayType array when !raw.componentType().isPrimitive() ->
              ContainerCodecs.array(
                  raw.componentType(), of(array.getAnnotatedGenericComponentType(), variables));
          case AnnotatedParameterizedType generic when !custom.containsKey(raw) ->
              of(
                  new Key(
                      raw,
                      Arrays.stream(generic.getAnnotatedActualTypeArguments())
                          .map(argument -> of(argument, variables))
                          .toList()));
          default -> of(raw).untyped();
        };
    return use.isAnnotationPresent(Nullable.class) ? ContainerCodecs.nullable(codec) : codec;
  }

  private ShardCodec<Object> ofSealed(Class<?> type) {
    Class<?>[] subtypes = type.getPermittedSubclasses();
    String[] names = Arrays.stream(subtypes).map(Class::getSimpleName).toArray(String[]::new);
    Map<String, ShardCodec<Object>> codecs = new HashMap<>();
    for (int i = 0; i < subtypes.length; i++) {
      codecs.put(names[i], of(subtypes[i]).untyped());
    }
    return new ShardCodec<>(
        (value, out) -> {
          int i = 0;
          while (!subtypes[i].isInstance(value)) {
            i++;
          }
          out.string(names[i]);
          ValueCodecs.named(codecs, names[i], type).write(value, out);
        },
        in -> ValueCodecs.named(codecs, in.string(), type).read(in));
  }
}
