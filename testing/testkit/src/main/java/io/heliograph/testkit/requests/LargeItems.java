package io.heliograph.testkit.requests;

import java.util.Base64;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The items of a {@link LargeRequest}, each with a long random string. */
final class LargeItems {

  static final int COUNT = 1_000;

  private final byte[] noise;
  private final long unixSeconds;
  private final RandomGenerator random;

  LargeItems(int requestBytes, long unixSeconds, RandomGenerator random) {
    // Base64 encodes three bytes as four characters.
    this.noise = new byte[requestBytes / COUNT * 3 / 4 + 3];
    this.unixSeconds = unixSeconds;
    this.random = random;
  }

  String text() {
    random.nextBytes(noise);
    return Base64.getEncoder().encodeToString(noise);
  }

  /**
   * Returns the items as comma-separated JSON.
   *
   * @param item a template with the placeholders {@code ID}, {@code TEXT} and {@code NANOS} or
   *     {@code MICROS}
   */
  String json(String item) {
    return IntStream.rangeClosed(1, COUNT)
        .mapToObj(number ->
            item.replace("ID", "%016x".formatted(number))
                .replace("NANOS", unixSeconds + "000000000")
                .replace("MICROS", unixSeconds + "000000")
                .replace("TEXT", text()))
        .collect(Collectors.joining(","));
  }
}
