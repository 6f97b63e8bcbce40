package io.heliograph.query.records.line;

import com.google.protobuf.ByteString;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.storage.attribute.AttributeVisitor;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.TypedValue;
import io.heliograph.syntax.GoNumbers;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Converts the attributes of a page's records to labels. Confined to one thread. */
final class AttributeTexts implements AttributeVisitor {

  /** Label names by the key's offset in the page, which stores each key once. */
  private final Map<Integer, String> names = new HashMap<>();

  private Map<String, String> labels = new HashMap<>();

  /** The maps among the attributes, by key. */
  private final Map<String, AnyValue> maps = new LinkedHashMap<>();

  /** Sets the map that receives the labels of visited attributes, and returns this visitor. */
  AttributeTexts into(Map<String, String> target) {
    labels = target;
    return this;
  }

  /** Adds the entries of the visited map attributes. Other attributes take precedence. */
  void addMaps() {
    maps.forEach((key, map) -> MapLabels.add(key, map, labels));
    maps.clear();
  }

  private void put(byte[] key, int keyOffset, int keyLength, String text) {
    if (!text.isEmpty()) {
      String name =
          names.computeIfAbsent(
              keyOffset,
              offset ->
                  AttributeNaming.label(
                      new String(key, offset, keyLength, StandardCharsets.UTF_8)));
      labels.put(name, text);
    }
  }

  @Override
  public void bytes(
      byte[] key,
      int keyOffset,
      int keyLength,
      ValueType type,
      byte[] value,
      int from,
      int length) {
    if (type == ValueType.STRING) {
      put(key, keyOffset, keyLength, new String(value, from, length, StandardCharsets.UTF_8));
      return;
    }
    Function<AnyValue, String> text =
        composite -> {
          if (type == ValueType.KVLIST) {
            maps.put(new String(key, keyOffset, keyLength, StandardCharsets.UTF_8), composite);
          }
          return AttributeNaming.text(composite);
        };
    put(key, keyOffset, keyLength, read(type, ByteString.copyFrom(value, from, length), text));
  }

  /** The label value of an attribute value. */
  static String text(TypedValue value) {
    return switch (value.type()) {
      case STRING -> value.bytes().utf8();
      case INT -> Long.toString(value.number());
      case DOUBLE -> GoNumbers.shortest(Double.longBitsToDouble(value.number()));
      case BOOL -> Boolean.toString(value.number() != 0);
      case ABSENT, EMPTY -> "";
      case BYTES, ARRAY, KVLIST, VERBATIM ->
          read(value.type(), ByteString.copyFrom(value.bytes().toArray()), AttributeNaming::text);
    };
  }

  private static <R> R read(ValueType type, ByteString value, Function<AnyValue, R> reader) {
    AnyValue.Builder any = AnyValue.newBuilder();
    return switch (type) {
      case BYTES -> reader.apply(any.setBytesValue(value).build());
      case ARRAY ->
          StoredOtlp.read(
              ArrayValue.parser(), value, one -> reader.apply(any.setArrayValue(one).build()));
      case KVLIST ->
          StoredOtlp.read(
              KeyValueList.parser(), value, one -> reader.apply(any.setKvlistValue(one).build()));
      case VERBATIM -> StoredOtlp.read(AnyValue.parser(), value, reader);
      default -> throw new IllegalArgumentException("value type is not stored as bytes: " + type);
    };
  }

  @Override
  public void integer(byte[] key, int keyOffset, int keyLength, long value) {
    put(key, keyOffset, keyLength, Long.toString(value));
  }

  @Override
  public void real(byte[] key, int keyOffset, int keyLength, double value) {
    put(key, keyOffset, keyLength, GoNumbers.shortest(value));
  }

  @Override
  public void bool(byte[] key, int keyOffset, int keyLength, boolean value) {
    put(key, keyOffset, keyLength, Boolean.toString(value));
  }
}
