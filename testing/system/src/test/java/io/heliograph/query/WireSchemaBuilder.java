package io.heliograph.query;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import io.heliograph.query.WireSchema.Definition;
import io.heliograph.query.WireSchema.Member;
import io.heliograph.query.shard.codec.ShardCodecs;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedTypeVariable;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes Java types as {@link ShardCodecs} encodes them. Package names are left out. Confined to
 * one thread.
 */
final class WireSchemaBuilder {

  /** Built-in types that share an encoding, or that would otherwise be described as derived. */
  private static final Map<String, String> BUILT_IN =
      Map.of(
          "byte[]",
          "bytes",
          "Bytes",
          "bytes",
          "ByteString",
          "bytes",
          "long[]",
          "deltas",
          "Filter",
          "filter",
          "Warning",
          "string");

  private record Instance(Class<?> type, List<String> arguments) {}

  private final SortedMap<String, Definition> definitions = new TreeMap<>();
  private final Map<Instance, String> names = new HashMap<>();

  /** Those of the current method, whose codecs may differ from the previous method's. */
  private final Set<Instance> visited = new HashSet<>();

  private ShardCodecs codecs = ShardCodecs.DEFAULT;

  WireSchemaBuilder method(
      String name, String kind, Class<?> request, Class<?> response, ShardCodecs methodCodecs) {
    codecs = methodCodecs;
    visited.clear();
    List<Member> directions =
        List.of(new Member("request", of(request)), new Member("response", of(response)));
    checkState(
        definitions.put(WireSchema.METHOD + name, new Definition(kind, directions)) == null,
        "two methods are named %s",
        name);
    return this;
  }

  WireSchema build() {
    return new WireSchema(new TreeMap<>(definitions));
  }

  private String of(AnnotatedType use, Map<Type, String> variables) {
    Class<?> raw = TypeToken.of(use.getType()).getRawType();
    String type =
        switch (use) {
          case AnnotatedTypeVariable _ -> requireNonNull(variables.get(use.getType()));
          case AnnotatedWildcardType any -> of(any.getAnnotatedUpperBounds()[0], variables);
          case AnnotatedArrayType array when !raw.componentType().isPrimitive() ->
              "list<" + of(array.getAnnotatedGenericComponentType(), variables) + ">";
          case AnnotatedParameterizedType generic when codecs.sentAs(raw).isEmpty() ->
              of(
                  raw,
                  Arrays.stream(generic.getAnnotatedActualTypeArguments())
                      .map(argument -> of(argument, variables))
                      .toList());
          default -> of(raw);
        };
    return use.isAnnotationPresent(Nullable.class) ? "optional<" + type + ">" : type;
  }

  private String of(Class<?> type) {
    return of(Primitives.unwrap(type), List.of());
  }

  private String of(Class<?> type, List<String> arguments) {
    Optional<Class<?>> sent = codecs.sentAs(type);
    Instance instance = new Instance(type, arguments);
    if (sent.isPresent()) {
      return sent.get() == type ? "custom." + type.getSimpleName() : of(sent.get());
    } else if (BUILT_IN.containsKey(type.getSimpleName())) {
      return BUILT_IN.get(type.getSimpleName());
    } else if (Message.class.isAssignableFrom(type)) {
      Message empty = Internal.getDefaultInstance(type.asSubclass(Message.class));
      return "protobuf." + empty.getDescriptorForType().getFullName();
    } else if (type.isArray()) {
      return "list<" + of(type.componentType()) + ">";
    } else if (type.isEnum()) {
      return define(instance, "enum", () -> constants(type));
    } else if (type.isRecord()) {
      return define(instance, "record", () -> components(instance));
    } else if (type.isSealed()) {
      return define(instance, "sealed", () -> subtypes(type));
    } else if (!arguments.isEmpty()) {
      return container(type) + "<" + String.join(",", arguments) + ">";
    }
    return type.getSimpleName().toLowerCase(Locale.ROOT);
  }

  private static String container(Class<?> type) {
    if (Set.class.isAssignableFrom(type)) {
      return "set";
    } else if (Collection.class.isAssignableFrom(type)) {
      return "list";
    }
    return type == Optional.class ? "optional" : "map";
  }

  private static Stream<Member> constants(Class<?> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(constant -> new Member(((Enum<?>) constant).name(), "-"));
  }

  private Stream<Member> components(Instance record) {
    Map<Type, String> variables = new HashMap<>();
    for (int i = 0; i < record.arguments.size(); i++) {
      variables.put(record.type.getTypeParameters()[i], record.arguments.get(i));
    }
    return Arrays.stream(record.type.getRecordComponents())
        .map(one -> new Member(one.getName(), of(one.getAnnotatedType(), variables)));
  }

  private Stream<Member> subtypes(Class<?> type) {
    return Arrays.stream(type.getPermittedSubclasses())
        .map(subtype -> new Member(subtype.getSimpleName(), of(subtype)));
  }

  private String define(Instance instance, String kind, Supplier<Stream<Member>> members) {
    String name = names.computeIfAbsent(instance, _ -> unusedName(instance.type));
    if (visited.add(instance)) {
      Definition definition = new Definition(kind, members.get().toList());
      Definition earlier = definitions.put(name, definition);
      checkState(
          earlier == null || earlier.equals(definition), "%s has two different encodings", name);
    }
    return name;
  }

  private String unusedName(Class<?> type) {
    String plain = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    String name = plain;
    for (int number = 2; names.containsValue(name); number++) {
      name = plain + "#" + number;
    }
    return name;
  }
}
