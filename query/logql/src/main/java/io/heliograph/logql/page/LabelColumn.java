package io.heliograph.logql.page;

import com.google.common.base.Suppliers;
import io.heliograph.storage.aggregate.GroupNumbers;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/**
 * The dictionary-encoded values of one label in a page. Equal values may have different codes.
 * Confined to one thread at a time.
 */
public final class LabelColumn {

  /** The code of rows without the label. The values of all other codes in use are not empty. */
  public static final int MISSING = 0;

  private final int codeCount;
  private final boolean isComplete;
  private final Supplier<int[]> codes;
  private final IntFunction<String> texts;
  private final IntToDoubleFunction numbers;

  /**
   * @param codeCount the number of codes, which is greater than all codes
   * @param isComplete true only if every row has the label
   * @param codes decodes the code of each row; called at most once
   * @param texts decodes the value of a code other than {@link #MISSING}
   */
  public LabelColumn(
      int codeCount, boolean isComplete, Supplier<int[]> codes, IntFunction<String> texts) {
    this(codeCount, isComplete, codes, texts, _ -> Double.NaN);
  }

  /**
   * Creates a column whose values may be stored as numbers.
   *
   * @param numbers returns the numeric value for a code; see {@link #number}
   */
  public LabelColumn(
      int codeCount,
      boolean isComplete,
      Supplier<int[]> codes,
      IntFunction<String> texts,
      IntToDoubleFunction numbers) {
    this.numbers = numbers;
    this.codeCount = codeCount;
    this.isComplete = isComplete;
    this.codes = Suppliers.memoize(codes::get);
    this.texts = texts;
  }

  /** A label that no row has. */
  public static LabelColumn absent(int rowCount) {
    return new LabelColumn(1, false, () -> new int[rowCount], code -> "");
  }

  public int codeCount() {
    return codeCount;
  }

  /** Whether every row is known to have the label. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Whether no row has the label. */
  public boolean isAbsent() {
    return codeCount == 1;
  }

  /** The code of each row; read-only. */
  public int[] codes() {
    return codes.get();
  }

  public String text(int code) {
    return code == MISSING ? "" : texts.apply(code);
  }

  /** The value of a code other than {@link #MISSING} if it is stored as a finite number, or NaN. */
  public double number(int code) {
    return numbers.applyAsDouble(code);
  }

  /** Splits groups of rows by this label. */
  public void split(GroupNumbers groups) {
    if (codeCount > (isComplete ? 2 : 1)) {
      groups.split(codes(), codeCount);
    }
  }
}
