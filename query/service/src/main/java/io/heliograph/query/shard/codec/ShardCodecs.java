package io.heliograph.query.shard.codec;

import com.google.common.collect.ImmutableMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Derives codecs from types on first use, so a single server never pays for them. Supported are
 * primitives, strings, enums, arrays, collections, optionals, records, sealed types, protobuf
 * messages and the types in {@link ValueCodecs}. Other types are added with {@link #with} or {@link
 * #via}. Thread-safe.
 */
public final class ShardCodecs {

  public static final ShardCodecs DEFAULT = new ShardCodecs(Map.of());

  /**
   * @param sent the type that is sent in its place, or the type itself if it has its own encoding
   */
  record Custom(Class<?> sent, Function<CodecDerivation, ShardCodec<?>> factory) {}

  private final Map<Class<?>, Custom> custom;
  private final Map<Class<?>, ShardCodec<?>> derived = new ConcurrentHashMap<>();

  private ShardCodecs(Map<Class<?>, Custom> custom) {
    this.custom = custom;
  }

  /**
   * Adds a type with its own encoding. The bytes get a length prefix, so a later version may append
   * to them.
   */
  public <T> ShardCodecs with(
      Class<T> type, BiConsumer<T, ByteOutput> writer, Function<ByteInput, T> reader) {
    Custom own = new Custom(type, _ -> new ShardCodec<>(writer, reader).delimited());
    return and(new ShardCodecs(Map.of(type, own)));
  }

  /** Adds a type that is sent as another type. */
  public <T, W> ShardCodecs via(
      Class<T> type, Class<W> sent, Function<T, W> to, Function<W, T> from) {
    Custom mapped = new Custom(sent, derivation -> derivation.of(sent).map(to, from));
    return and(new ShardCodecs(Map.of(type, mapped)));
  }

  /** As {@link #via}, for a type that this server only sends. */
  public <T, W> ShardCodecs writtenAs(Class<T> type, Class<W> sent, Function<T, W> to) {
    return via(
        type,
        sent,
        to,
        _ -> {
          throw new IllegalStateException("cannot read " + type.getName());
        });
  }

  /** As {@link #via}, for a type that this server only receives. */
  public <T, W> ShardCodecs readAs(Class<T> type, Class<W> sent, Function<W, T> from) {
    return via(
        type,
        sent,
        _ -> {
          throw new IllegalStateException("cannot write " + type.getName());
        },
        from);
  }

  /** Adds the types of {@code other}, which take precedence. */
  public ShardCodecs and(ShardCodecs other) {
    return new ShardCodecs(
        ImmutableMap.<Class<?>, Custom>builder()
            .putAll(custom)
            .putAll(other.custom)
            .buildKeepingLast());
  }

  /**
   * Returns the type that is sent for one added with {@link #via}, the type itself for one added
   * with {@link #with}, and empty for any other.
   */
  public Optional<Class<?>> sentAs(Class<?> type) {
    return Optional.ofNullable(custom.get(type)).map(Custom::sent);
  }

  /**
   * Returns the codec of a whole message. It may read to the end of its input.
   *
   * @throws IllegalStateException if the type, or one that it contains, is not supported
   */
  @SuppressWarnings("unchecked") // The map has each type's own codec.
  public <T> ShardCodec<T> of(Class<T> type) {
    return (ShardCodec<T>) derived.computeIfAbsent(type, _ -> checked(type, ofMessage(type)));
  }

  private <T> ShardCodec<T> ofMessage(Class<T> type) {
    CodecDerivation derivation = new CodecDerivation(custom);
    ShardCodec<T> codec = derivation.of(type);
    boolean hasLengthPrefix =
        sentAs(type).map(sent -> sent == type || sent.isRecord()).orElse(type.isRecord());
    if (!hasLengthPrefix && derivation.hasWarnings()) {
      throw new IllegalStateException(
          "cannot send the kinds of the warnings in " + type.getName() + "; wrap it in a record");
    }
    return hasLengthPrefix ? WarningCodec.withKinds(codec) : codec;
  }

  /** Constructors and custom readers reject invalid values with various exceptions. */
  private static <T> ShardCodec<T> checked(Class<T> type, ShardCodec<T> codec) {
    return new ShardCodec<>(
        codec::write,
        in -> {
          try {
            return codec.read(in);
          } catch (RuntimeException e) {
            CorruptBytesException corrupt =
                new CorruptBytesException(
                    "cannot decode " + type.getSimpleName() + ": " + e.getMessage());
            corrupt.initCause(e);
            throw corrupt;
          }
        });
  }
}
