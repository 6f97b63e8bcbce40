package io.heliograph.archive.log;

import static io.heliograph.archive.log.Shipping.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.objectstore.StoredObject;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With corrupt objects and keys, all data read is correct and all missing data is reported. */
class ShippedCorruptionRandomizedTest {

  private static final int ROUNDS = Integer.getInteger("heliograph.test.shippedDamage", 100);

  @TempDir Path directory;
  private Shipping shipping;

  @BeforeEach
  void open() throws IOException {
    shipping = new Shipping(directory);
  }

  @AfterEach
  void close() {
    shipping.close();
  }

  @Test
  void flippedBit_costsOneFrameAtMost_andIsReported() throws IOException {
    SplittableRandom random = Seeds.random("flippedBit");
    List<ShippedObject> objects = ship();
    for (int round = 0; round < ROUNDS; round++) {
      ShippedObject object = objects.get(random.nextInt(objects.size()));
      byte[] bytes = shipping.bytesOf(object);
      // Most bytes are payload, so headers are corrupted more often than their share.
      int bit = random.nextInt(8 * (random.nextBoolean() ? bytes.length : 200));
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));

      assertThat(roundingError(object, bytes)).isEqualTo(bit / 8 < 128 ? 0 : 1);
    }
  }

  @Test
  void anyBytes_giveOnlyFramesThatWereWritten() throws IOException {
    SplittableRandom random = Seeds.random("anyBytes");
    List<ShippedObject> objects = ship();
    for (int round = 0; round < ROUNDS; round++) {
      ShippedObject object = objects.get(random.nextInt(objects.size()));
      byte[] other = shipping.bytesOf(objects.get(random.nextInt(objects.size())));
      byte[] bytes = mutated(shipping.bytesOf(object), other, random);

      if (!Arrays.equals(bytes, shipping.bytesOf(object))) {
        assertThat(roundingError(object, bytes))
            .isLessThanOrEqualTo(object.toOffset() - object.fromOffset());
      }
    }
  }

  private static byte[] mutated(byte[] bytes, byte[] other, SplittableRandom random) {
    int at = 8 * random.nextInt(bytes.length / 8);
    int from = 8 * random.nextInt(other.length / 8);
    int length = random.nextInt(Math.min(bytes.length - at, other.length - from) + 1);
    switch (random.nextInt(5)) {
      case 0 -> Arrays.fill(bytes, at, at + length, (byte) random.nextInt(-1, 1));
      case 1 -> System.arraycopy(other, from, bytes, at, length);
      case 2 -> {
        return Arrays.copyOf(bytes, random.nextInt(bytes.length + 20));
      }
      case 3 -> {
        return Bytes.concat(
            Arrays.copyOf(bytes, at), Arrays.copyOfRange(other, from, other.length));
      }
      default -> {
        return other;
      }
    }
    return bytes;
  }

  private List<ShippedObject> ship() throws IOException {
    shipping.append(12);
    shipping.shipper.ship();
    return shipping.objects().all();
  }

  /** How many frames are in gaps while an object has other bytes. */
  private long roundingError(ShippedObject object, byte[] bytes) throws IOException {
    byte[] intact = shipping.bytesOf(object);
    shipping.replace(object, bytes);
    LogContents contents = shipping.shipped();
    Shipping.Verdict verdict = shipping.verify();
    shipping.replace(object, intact);

    NavigableMap<Long, Long> expected = new TreeMap<>(shipping.acknowledged);
    for (LogEntry.Gap gap : contents.gaps()) {
      assertThat(gap.reason()).isEqualTo(GapReason.CORRUPT);
      assertThat(gap.afterUnixNanos())
          .isEqualTo(gap.fromOffset() == 0 ? 0 : shipping.received(gap.fromOffset() - 1));
      assertThat(gap.beforeUnixNanos())
          .isEqualTo(gap.toOffset() == 12 ? Long.MAX_VALUE : shipping.received(gap.toOffset()));
      expected.subMap(gap.fromOffset(), gap.toOffset()).clear();
    }
    assertThat(contents.ids()).isEqualTo(expected);
    assertThat(verdict.frames()).isEqualTo(expected.size());
    assertThat(verdict.corruption()).singleElement().asString().startsWith(object.key());
    return (long) shipping.acknowledged.size() - expected.size();
  }

  @Test
  void anyKey_isRejectedOrValid() throws IOException {
    SplittableRandom random = Seeds.random("anyKey");
    String key = ship().getLast().key();
    for (int round = 0; round < 20 * ROUNDS; round++) {
      int at = random.nextInt(PREFIX.length(), key.length());
      String part = String.valueOf("09f-.".charAt(random.nextInt(5))).repeat(random.nextInt(20));
      String changed =
          key.substring(0, at)
              + part
              + key.substring(Math.min(key.length(), at + random.nextInt(20)));
      try {
        ShippedObject object = ShippedObject.parse(PREFIX, new StoredObject(changed, 1));
        assertThat(object.fromOffset()).isBetween(object.settledOffset(), object.toOffset() - 1);
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith("invalid key of an uploaded log object: " + changed);
      }
    }
  }
}
