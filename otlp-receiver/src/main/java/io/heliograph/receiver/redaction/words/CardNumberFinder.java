package io.heliograph.receiver.redaction.words;

import io.heliograph.base.text.FixFields;
import java.util.Set;

/**
 * Finds payment card numbers: separate words, contiguous or grouped as printed on cards, with an
 * issuer's prefix and length and a valid Luhn check digit.
 *
 * <p>Unix timestamps start with 1 and dates with 20, which no issuer uses. A 19-digit number
 * matches only in groups, because 64-bit IDs have the same length.
 */
public final class CardNumberFinder extends WordFinder {

  /** The digits in each group. Of two layouts with the same start, the longer comes first. */
  private static final int[][] LAYOUTS = {
    {16}, {15}, {14}, {4, 4, 4, 4, 3}, {4, 4, 4, 4}, {4, 6, 5}, {4, 4, 4, 3}, {4, 6, 4}
  };

  private static final int DIGITS_MIN = 14;

  /** The FIX tags of the IDs of orders, executions, quotes and trades. */
  private static final Set<Integer> FIX_IDS =
      Set.of(11, 17, 19, 37, 41, 66, 117, 131, 198, 526, 527, 571, 880, 1003);

  private final FixFields fix = FixFields.ofMessages();

  @Override
  public void reset(byte[] array, int from, int to) {
    super.reset(array, from, to);
    fix.reset(array, from, to);
  }

  @Override
  public boolean isTrigger(int character) {
    return character >= '2' && character <= '6';
  }

  @Override
  public boolean next() {
    while (position <= limit - DIGITS_MIN) {
      int from = position++;
      if (isTrigger(text[from]) && !continuesWord(from) && !isFraction(from)) {
        for (int[] layout : LAYOUTS) {
          int to = endOf(layout, from);
          if (to >= 0 && isCardNumber(from, to) && !isFixId(from, to)) {
            return found(from, to);
          }
        }
      }
    }
    return false;
  }

  private boolean isFixId(int from, int to) {
    while (fix.valueEnd() < to) {
      if (!fix.next()) {
        return false;
      }
    }
    return fix.valueStart() == from && fix.valueEnd() == to && FIX_IDS.contains(fix.tag());
  }

  private boolean isFraction(int index) {
    return at(index - 1) == '.' && isDigit(at(index - 2));
  }

  /** Where digits in this layout end; -1 if there are none. */
  private int endOf(int[] layout, int from) {
    int index = from;
    for (int group = 0; group < layout.length; group++) {
      if (group > 0) {
        int separator = at(index++);
        if (separator != ' ' && separator != '-') {
          return -1;
        }
      }
      for (int i = 0; i < layout[group]; i++) {
        if (!isDigit(at(index++))) {
          return -1;
        }
      }
    }
    return isAlphanumeric(at(index)) || (at(index) == '.' && isDigit(at(index + 1))) ? -1 : index;
  }

  private boolean isCardNumber(int from, int to) {
    int digits = 0;
    int sum = 0;
    for (int index = to - 1; index >= from; index--) {
      if (isDigit(text[index])) {
        int weighted = (text[index] - '0') << (digits++ & 1);
        sum += weighted / 10 + weighted % 10;
      }
    }
    int prefix = 0;
    for (int i = 0; i < 4; i++) {
      prefix = prefix * 10 + text[from + i] - '0';
    }
    return sum % 10 == 0 && isIssued(prefix, digits);
  }

  /**
   * @param prefix the first four digits
   */
  private static boolean isIssued(int prefix, int digits) {
    int firstTwoDigits = prefix / 100;
    boolean isDiners =
        (prefix >= 3000 && prefix < 3060)
            || firstTwoDigits == 36
            || firstTwoDigits == 38
            || firstTwoDigits == 39;
    boolean isAmericanExpress = firstTwoDigits == 34 || firstTwoDigits == 37;
    boolean isMastercard =
        (firstTwoDigits >= 51 && firstTwoDigits <= 55) || (prefix >= 2221 && prefix <= 2720);
    boolean isMir = prefix >= 2200 && prefix <= 2204;
    boolean isVisa = prefix / 1000 == 4;
    boolean isJcb = prefix >= 3528 && prefix <= 3589;
    boolean isDiscover = prefix == 6011 || (prefix >= 6440 && prefix < 6600);
    boolean isUnionPay = firstTwoDigits == 62;
    boolean mayBeLong = isVisa || isJcb || isDiscover || isUnionPay || isMir;
    return switch (digits) {
      case 14 -> isDiners;
      case 15 -> isAmericanExpress;
      case 16 -> mayBeLong || isMastercard || isDiners;
      default -> mayBeLong;
    };
  }
}
