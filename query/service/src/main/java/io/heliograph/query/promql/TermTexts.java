package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Longs;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.filter.Value;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Converts between typed terms and the label values of {@link AttributeNaming#text}. */
final class TermTexts {

  private TermTexts() {}

  /**
   * The label value of a term.
   *
   * @param keyLength the length of its {@link SeriesTerm#attributePrefix}
   */
  static String text(byte[] array, int offset, int length, int keyLength) {
    return array[offset + keyLength] == ValueType.STRING.code()
        ? new String(array, offset + keyLength + 1, length - keyLength - 1, UTF_8)
        : text(SeriesTerm.anyValue(Arrays.copyOfRange(array, offset, offset + length)));
  }

  static String text(AnyValueView value) {
    return value.type() == AnyValueType.STRING
        ? value.content().utf8()
        : text(value.message().toByteArray());
  }

  private static String text(byte[] anyValue) {
    return StoredOtlp.read(AnyValue.parser(), anyValue, AttributeNaming::text);
  }

  /**
   * The terms of a key that may have one of these label values. For {@code 7}, they are the string,
   * the integer and the double. Empty if the key's terms have to be scanned: a list, a map and NaN
   * have many encodings.
   */
  static Optional<List<byte[]>> terms(TermLookup dictionary, String key, Set<String> texts) {
    byte[] prefix = SeriesTerm.attributePrefix(key);
    boolean needsScan =
        texts.stream()
            .flatMap(text -> typeWithoutLookup(text).stream())
            .distinct()
            .map(type -> SeriesTerm.of(prefix, type, new byte[0]))
            .anyMatch(ofType -> dictionary.anyTerm(ofType, (_, _, _, _) -> true));
    if (needsScan) {
      return Optional.empty();
    }
    List<byte[]> terms = new ArrayList<>();
    for (String text : texts) {
      for (Value value : values(text)) {
        SeriesTerm.valuesEqualTo(value).forEach(one -> terms.add(SeriesTerm.join(prefix, one)));
      }
    }
    return Optional.of(terms);
  }

  private static Optional<ValueType> typeWithoutLookup(String text) {
    if (text.isEmpty()) {
      return Optional.of(ValueType.EMPTY);
    }
    return switch (text.charAt(0)) {
      case '[' -> Optional.of(ValueType.ARRAY);
      case '{' -> Optional.of(ValueType.KVLIST);
      default -> text.equals("NaN") ? Optional.of(ValueType.DOUBLE) : Optional.empty();
    };
  }

  private static List<Value> values(String text) {
    List<Value> values = new ArrayList<>(List.of(Value.of(text)));
    if (text.equals("true") || text.equals("false")) {
      values.add(new Value.Bool(text.equals("true")));
    }
    Long integer = Longs.tryParse(text);
    if (integer != null) {
      values.add(new Value.Int(integer));
    }
    GoNumbers.parse(text).ifPresent(number -> values.add(new Value.Real(number)));
    if (text.length() % 4 == 0 && BaseEncoding.base64().canDecode(text)) {
      values.add(new Value.Binary(Bytes.copyOf(BaseEncoding.base64().decode(text))));
    }
    return values;
  }

  /** The term prefixes under which a key has the label values that begin with a string. */
  static List<byte[]> prefixes(byte[] key, String begin) {
    return begin.isEmpty()
        ? List.of(key)
        : Stream.of(ValueType.values())
            .filter(type -> type != ValueType.ABSENT && type.code() < ValueType.EMPTY.code())
            .map(type ->
                SeriesTerm.of(key, type, (type == ValueType.STRING ? begin : "").getBytes(UTF_8)))
            .toList();
  }
}
