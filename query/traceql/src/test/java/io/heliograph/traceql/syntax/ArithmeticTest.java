package io.heliograph.traceql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArithmeticTest {

  /** The UI's heat.test.ts has the same bounds. */
  @ParameterizedTest
  @CsvSource({
    "-5, 0",
    "0, 0",
    "1, 1",
    "1023, 940",
    "1024, 1024",
    "1116, 1024",
    "1117, 1117",
    "1000000000, 984625594",
    "9223372036854775807, 9223372036854775807"
  })
  void bucket_ofIntegerOrDuration_isTheLeastOneInItsBucket(long number, long start) {
    assertThat(Arithmetic.bucket(new FieldValue.Int(number))).isEqualTo(new FieldValue.Int(start));
    assertThat(Arithmetic.bucket(new FieldValue.Duration(number)))
        .isEqualTo(new FieldValue.Duration(start));
  }

  @Test
  void bucket_ofFraction_isNotRoundedToAnInteger() {
    assertThat(Arithmetic.bucket(new FieldValue.Real(0.26))).isEqualTo(new FieldValue.Real(0.25));
  }

  @Test
  void bucket_withoutFiniteNumber_isNil() {
    assertThat(Arithmetic.bucket(new FieldValue.Text("1"))).isEqualTo(FieldValue.nil());
    assertThat(Arithmetic.bucket(new FieldValue.Real(Double.NaN))).isEqualTo(FieldValue.nil());
  }
}
