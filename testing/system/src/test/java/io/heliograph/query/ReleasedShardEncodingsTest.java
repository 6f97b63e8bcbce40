package io.heliograph.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.warning.Warning;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.change.DataChanges;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.Bytes;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bytes of the built-in types, and of the query layer's types with their own encoding. Those of
 * the stores and the query languages have such a test in their own modules.
 */
class ReleasedShardEncodingsTest {

  private enum Side {
    BUY,
    SELL
  }

  private sealed interface Price {}

  private record Limit(double price) implements Price {}

  private static List<ShardMethod> methods;

  @BeforeAll
  static void listMethods(@TempDir Path directory) {
    methods = ShardProtocolTest.methods(directory);
  }

  @Test
  void built_in_types_have_their_released_encoding() throws IOException {
    record Containers(
        List<Side> list,
        Map<String, Integer> map,
        Optional<Price> optional,
        @Nullable String nullable) {}
    List<Object> values =
        List.of(
            true,
            -300,
            1L << 40,
            1.1,
            "größe",
            Bytes.utf8("bytes"),
            new long[] {1_000, 900},
            new double[] {0, 2, Double.NaN, 0.25},
            BitSet.valueOf(new long[] {0x105}),
            Duration.ofMillis(1_500),
            Instant.ofEpochSecond(7, 9),
            OptionalLong.of(5),
            OptionalInt.of(6),
            OptionalDouble.of(7),
            new Containers(
                List.of(Side.SELL, Side.BUY), Map.of("a", 1), Optional.of(new Limit(2)), "x"));
    Map<String, byte[]> samples = new HashMap<>();
    for (Object value : values) {
      samples.put(
          value.getClass().getSimpleName(), encode(ShardCodecs.DEFAULT, value.getClass(), value));
    }
    samples.put("Filter", ShardCodecs.DEFAULT.of(Filter.class).encode(everyFilter()));

    assertThat(ReleasedBytes.changed("shard-values.txt", samples)).isEmpty();
  }

  @Test
  void custom_types_have_their_released_encoding() throws Exception {
    Labels stream = Labels.of("app", "ledger");
    Labels metadata = Labels.of("trace_id", "7");
    List<Object> values =
        List.of(
            Labels.of(Map.of("job", "gateway", "venue", "XNAS")),
            new DataChanges(300, ImmutableRangeSet.of(Range.closed(5L, 9L)), true),
            lineBatch(
                List.of(new LogqlEntry(11, "n=1", stream, metadata, Map.of("n", "1"))),
                List.of(new LogLine(12, "stored".getBytes(UTF_8), stream, metadata))));
    Map<String, byte[]> samples = new HashMap<>();
    for (Object value : values) {
      Class<?> type = value.getClass();
      samples.put(type.getSimpleName(), encode(codecsWith(type), type, value));
    }

    assertThat(ReleasedBytes.changed("shard-encodings.txt", samples)).isEmpty();
  }

  private static Filter everyFilter() {
    Field name = Field.intrinsic("name");
    Field venue = Field.anyAttribute("venue");
    List<Value> values =
        List.of(
            Value.of("a"), Value.of(-2), Value.of(1.5), Value.of(true), Value.of(Bytes.utf8("b")));
    List<Filter> parts = new ArrayList<>();
    for (Filter.Comparison comparison : Filter.Comparison.values()) {
      parts.add(new Filter.Compare(venue, comparison, Value.of(comparison.name())));
    }
    parts.add(new Filter.Or(List.of(new Filter.All(), new Filter.Not(new Filter.None()))));
    parts.add(new Filter.In(venue, values));
    parts.add(new Filter.Exists(venue));
    parts.add(new Filter.Regex(name, "r.*"));
    parts.add(new Filter.Substring(name, "sub", true));
    parts.add(new Filter.Word(name, "word"));
    parts.add(new Filter.Phrase(name, "two words"));
    parts.add(new Filter.WordPrefix(name, "pre"));
    return new Filter.And(parts);
  }

  /** The type is private to its feature, so it is found as the result of a method. */
  private static Object lineBatch(List<LogqlEntry> entries, List<LogLine> stored)
      throws ReflectiveOperationException {
    Class<?> type =
        methods.stream()
            .map(ShardMethod::signature)
            .map(ShardMethod.Signature::result)
            .filter(result -> result.getSimpleName().equals("LineBatch"))
            .findFirst()
            .orElseThrow();
    Constructor<?> constructor = type.getDeclaredConstructor(List.class, List.class, List.class);
    constructor.setAccessible(true);
    return constructor.newInstance(entries, stored, List.of(Warning.other("warning")));
  }

  private static ShardCodecs codecsWith(Class<?> type) {
    return methods.stream()
        .map(ShardMethod::signature)
        .map(ShardMethod.Signature::codecs)
        .filter(codecs -> codecs.sentAs(type).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /** Omits the kinds of warnings. They follow the message, where a release stops reading. */
  private static <T> byte[] encode(ShardCodecs codecs, Class<T> type, Object value) {
    byte[] bytes = codecs.of(type).encode(type.cast(value));
    if (!type.getSimpleName().equals("LineBatch")) {
      return bytes;
    }
    ByteInput in = new ByteInput(bytes);
    int length = in.size();
    return Arrays.copyOf(bytes, in.skip(length) + length);
  }
}
