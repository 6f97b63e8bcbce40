package io.heliograph.metricstore.codec;

/**
 * Represents a double as an integer times a power of ten, plus a residual in units in the last
 * place (ULPs).
 *
 * <p>For a pair (e, f) with {@code f <= e}, a double x becomes {@code q = round(x * 10^e * 10^-f)}
 * and {@code r = bits(x) - bits(q * 10^f * 10^-e)}. The residual r is 0 for exact decimals and
 * small for the results of arithmetic on decimals. The two multiplications always happen in this
 * order, and Java always uses IEEE 754 arithmetic, so every machine restores the same bits.
 */
final class DecimalScaling {

  static final int MAX_EXPONENT = 18;

  /** Pairs are numbered e * (e + 1) / 2 + f; 0 is (0, 0): whole numbers. */
  static final int PAIR_COUNT = (MAX_EXPONENT + 1) * (MAX_EXPONENT + 2) / 2;

  /** Scaled values stay below 2^51, so that rounding by adding 1.5 * 2^52 is exact. */
  static final double MAX_QUOTIENT = 0x1p51;

  /** The number of decimal places in seconds with nanosecond resolution. */
  static final int QUICK_DIGITS_MAX = 9;

  /** The double nearest to 10^-14 is unusually close to it, so few values leave a residual. */
  private static final int QUICK_EXPONENT = 14;

  static final double ROUNDER = 0x1.8p52;

  /**
   * Adding these bits to an integer below {@link #MAX_QUOTIENT} gives the bits of {@link #ROUNDER}
   * plus that integer. Two additions are faster than a conversion to double.
   */
  static final long ROUNDER_BITS = Double.doubleToRawLongBits(ROUNDER);

  private static final double[] POWER = new double[MAX_EXPONENT + 1];
  private static final double[] INVERSE = new double[MAX_EXPONENT + 1];
  private static final int[] EXPONENT_OF_PAIR = new int[PAIR_COUNT];
  private static final int[] FACTOR_OF_PAIR = new int[PAIR_COUNT];

  static {
    for (int i = 0; i <= MAX_EXPONENT; i++) {
      POWER[i] = Double.parseDouble("1e" + i);
      INVERSE[i] = Double.parseDouble("1e-" + i);
    }
    for (int e = 0, pair = 0; e <= MAX_EXPONENT; e++) {
      for (int f = 0; f <= e; f++, pair++) {
        EXPONENT_OF_PAIR[pair] = e;
        FACTOR_OF_PAIR[pair] = f;
      }
    }
  }

  private DecimalScaling() {}

  /**
   * The smallest number of decimal places, at least {@code minDigits}, that represents a finite
   * value exactly; greater than {@link #QUICK_DIGITS_MAX} if that many are not enough.
   */
  static int digits(double value, int minDigits) {
    int digits = minDigits;
    while (digits <= QUICK_DIGITS_MAX && !hasDigits(value, digits)) {
      digits++;
    }
    return digits;
  }

  private static boolean hasDigits(double value, int digits) {
    double scaled = value * POWER[digits];
    return Math.abs(scaled) < MAX_QUOTIENT && Math.rint(scaled) / POWER[digits] == value;
  }

  /** A good pair for values with at most {@link #QUICK_DIGITS_MAX} digits after the point. */
  static int pairOfDigits(int digits) {
    return digits == 0 ? 0 : QUICK_EXPONENT * (QUICK_EXPONENT + 1) / 2 + QUICK_EXPONENT - digits;
  }

  /** 10^e, the first multiplier when encoding. */
  static double power(int pair) {
    return POWER[EXPONENT_OF_PAIR[pair]];
  }

  /** 10^-f, applied after {@link #power}. */
  static double inverseFactor(int pair) {
    return INVERSE[FACTOR_OF_PAIR[pair]];
  }

  /** 10^f, the first multiplier when decoding. */
  static double factor(int pair) {
    return POWER[FACTOR_OF_PAIR[pair]];
  }

  /** 10^-e, applied after {@link #factor}. */
  static double inversePower(int pair) {
    return INVERSE[EXPONENT_OF_PAIR[pair]];
  }

  /** The nearest integer of a scaled value whose magnitude is below {@link #MAX_QUOTIENT}. */
  static long round(double scaled) {
    return (long) (scaled + ROUNDER - ROUNDER);
  }
}
