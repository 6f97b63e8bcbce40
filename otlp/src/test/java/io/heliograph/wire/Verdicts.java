package io.heliograph.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.heliograph.wire.validation.Rejection;
import java.util.HexFormat;

/** Compares whether, and as what, views and generated classes accept arbitrary bytes. */
public final class Verdicts {
  private Verdicts() {}

  // Also checks dynamic messages: they take the last value of a oneof, whereas the generated
  // classes merge values that another field separates.
  /** Throws an AssertionError if they differ. */
  public static void assertSame(OtlpSignal signal, byte[] bytes) {
    Message parsed;
    try {
      parsed = signal.parse(bytes);
    } catch (InvalidProtocolBufferException e) {
      assertRejected(signal, bytes, e);
      return;
    }
    try {
      Message viewed = signal.view(bytes);
      if (!viewed.equals(parsed)) {
        assertThat(viewed).as(hex(bytes)).isEqualTo(signal.parseDynamically(bytes));
      }
      assertThat(signal.validate(bytes).rejected(Rejection.INVALID_UTF8)).isZero();
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    } catch (MalformedOtlpException malformed) {
      assertRejectedForVarint(malformed, bytes);
    }
  }

  // protobuf-java accepts some varints whose tenth byte has the continuation bit set.
  private static void assertRejectedForVarint(MalformedOtlpException malformed, byte[] bytes) {
    assertThat(malformed)
        .as("rejection of %s, which the generated classes accept", hex(bytes))
        .hasMessageContaining("varint overflow");
  }

  // Two differences are intended: invalid UTF-8 rejects items, not the request; so does nesting
  // beyond the validator's depth limit, below which nothing is checked.
  private static void assertRejected(
      OtlpSignal signal, byte[] bytes, InvalidProtocolBufferException rejection) {
    boolean validatorRejects = false;
    boolean tooDeep = false;
    try {
      tooDeep = signal.validate(bytes).rejected(Rejection.NESTED_TOO_DEEP) > 0;
    } catch (MalformedOtlpException malformed) {
      validatorRejects = true;
      assertThat(malformed.offset()).isBetween(0, bytes.length);
    }
    boolean byUtf8 = String.valueOf(rejection.getMessage()).contains("UTF-8");
    assertThat(validatorRejects || byUtf8 || tooDeep)
        .as("rejection of %s: %s", hex(bytes), rejection.getMessage())
        .isTrue();
    assertThat(viewsReject(signal, bytes) && !validatorRejects && !tooDeep)
        .as("the validator passes what the views reject: %s", hex(bytes))
        .isFalse();
  }

  private static boolean viewsReject(OtlpSignal signal, byte[] bytes) {
    try {
      assertThat(signal.view(bytes)).isNotNull();
      return false;
    } catch (MalformedOtlpException malformed) {
      return true;
    }
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
