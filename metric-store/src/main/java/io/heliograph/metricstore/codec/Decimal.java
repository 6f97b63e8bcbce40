package io.heliograph.metricstore.codec;

/**
 * Doubles as integers times a power of ten, and what is left over in units of the last place.
 *
 * <p>For a pair (e, f) with f <= e, a double x becomes {@code q = round(x * 10^e * 10^-f)} and
 * {@code r = bits(x) - bits(q * 10^f * 10^-e)}: r is 0 for clean decimals and small for decimals
 * that went through arithmetic. The two multiplications always happen in this order, and Java's
 * arithmetic is IEEE 754 everywhere, so the bits come back on every machine.
 */
final class Decimal {

  static final int MAX_EXPONENT = 18;

  /** Pairs are numbered e * (e + 1) / 2 + f; 0 is (0, 0): whole numbers. */
  static final int PAIR_COUNT = (MAX_EXPONENT + 1) * (MAX_EXPONENT + 2) / 2;

  /** Integers of doubles stay below 2^51, so that rounding by adding 1.5 * 2^52 is exact. */
  static final double MAX_QUOTIENT = 0x1p51;

  /** Seconds with a resolution of nanoseconds have so many digits after the point. */
  static final int QUICK_DIGITS_MAX = 9;

  /** The double nearest to 10^-14 is unusually close to it, so few values leave a residual. */
  private static final int QUICK_EXPONENT = 14;

  static final double ROUNDER = 0x1.8p52;

  /**
   * Added to an integer below {@link #MAX_QUOTIENT}, these are the bits of {@link #ROUNDER} plus
   * that integer. Two additions take less than a conversion to double.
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

  private Decimal() {}

  /**
   * The fewest digits after the point, and at least {@code least}, with which a finite value is
   * written exactly; more than {@link #QUICK_DIGITS_MAX} if these are not enough.
   */
  static int digits(double value, int least) {
    int digits = least;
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

  /** Multiplied before rounding. */
  static double power(int pair) {
    return POWER[EXPONENT_OF_PAIR[pair]];
  }

  /** Multiplied after {@link #power}. */
  static double inverseFactor(int pair) {
    return INVERSE[FACTOR_OF_PAIR[pair]];
  }

  /** Multiplied with the integer. */
  static double factor(int pair) {
    return POWER[FACTOR_OF_PAIR[pair]];
  }

  /** Multiplied after {@link #factor}. */
  static double inversePower(int pair) {
    return INVERSE[EXPONENT_OF_PAIR[pair]];
  }

  /** The nearest integer of a scaled value whose magnitude is below {@link #MAX_QUOTIENT}. */
  static long round(double scaled) {
    return (long) (scaled + ROUNDER - ROUNDER);
  }
}
