package io.heliograph.server;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static java.util.stream.Collectors.joining;

import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the sizes and values of an extreme request. Confined to one thread.
 *
 * @param isSmall whether all sizes are a thousandth, so that no limit applies
 */
record ExtremeValues(SplittableRandom random, boolean isSmall) {

  /** A size between a third of the maximum and all of it. */
  int upTo(int max) {
    return scaled(random.nextInt(max / 3 + 1, max + 1));
  }

  int scaled(int size) {
    return isSmall ? size / 1_000 + 1 : size;
  }

  /** A size up to the maximum, with equal chances for each order of magnitude. */
  int anyUpTo(int max) {
    return scaled((int) Math.pow(max, random.nextDouble()));
  }

  /** A word that no other call returns. */
  String word() {
    return "w" + Long.toString(random.nextLong() >>> 1, Character.MAX_RADIX);
  }

  /** Incompressible text. */
  String noise(int length) {
    byte[] bytes = new byte[length * 3 / 4 + 1];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  <T> List<T> list(int count, Supplier<T> element) {
    return Stream.generate(element).limit(count).toList();
  }

  /** Attributes with distinct keys, and values of three types. */
  List<KeyValue> distinctKeys(int count) {
    return list(
        count,
        () ->
            attribute(
                "user." + word(),
                switch (random.nextInt(3)) {
                  case 0 -> OtlpValues.number(random.nextInt());
                  case 1 -> OtlpValues.text(word());
                  default -> AnyValue.newBuilder().setBoolValue(true).build();
                }));
  }

  /** Maps with distinct keys and arrays, inside each other. */
  AnyValue nested(int depth) {
    if (depth == 1) {
      return OtlpValues.text(word());
    }
    AnyValue inner = nested(depth - 1);
    return random.nextInt(8) == 0 ? array(List.of(inner)) : map(List.of(attribute(word(), inner)));
  }

  /** Arrays of empty values, which take 2 bytes each as OTLP, and far more as objects or JSON. */
  AnyValue emptyValues(int bytes) {
    int elements = Math.min(bytes / 2 + 1, 10_000);
    AnyValue row = array(Collections.nCopies(elements, AnyValue.getDefaultInstance()));
    return array(Collections.nCopies(bytes / (row.getSerializedSize() + 4) + 1, row));
  }

  /** A C++ symbol of 80 bytes with nested templates. Its readable form has 3,000. */
  String mangledName() {
    String name = word();
    String templates =
        IntStream.range(0, 5).mapToObj(i -> "S_IS" + i + "_S" + i + "_E").collect(joining());
    return "_Z" + name.length() + name + "St4pairIiiE" + templates + "S5_";
  }

  /** The attributes of an exception of its own type, with a stack of Java or of mangled C++. */
  List<KeyValue> exception(int frames) {
    Supplier<String> frame =
        random.nextBoolean()
            ? () -> "\tat com.shop." + word() + ".run(Step.java:7)"
            : () -> "./shop(" + mangledName() + "+0x1f) [0x55d0c0a41000]";
    String type = "com.shop." + word() + "Exception";
    String stack = type + "\n" + String.join("\n", list(frames, frame));
    return List.of(
        attribute("exception.type", OtlpValues.text(type)),
        attribute("exception.message", OtlpValues.text("zebra " + word())),
        attribute("exception.stacktrace", OtlpValues.text(stack)));
  }

  static AnyValue array(List<AnyValue> values) {
    return AnyValue.newBuilder()
        .setArrayValue(ArrayValue.newBuilder().addAllValues(values))
        .build();
  }

  static AnyValue map(List<KeyValue> entries) {
    return AnyValue.newBuilder()
        .setKvlistValue(KeyValueList.newBuilder().addAllValues(entries))
        .build();
  }
}
