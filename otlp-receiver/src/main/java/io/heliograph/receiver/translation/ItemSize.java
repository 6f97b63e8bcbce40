package io.heliograph.receiver.translation;

import io.heliograph.base.process.ProcessBudget;

/** The defect of an item that the server could not index and return with its heap. */
public enum ItemSize implements Defect {
  TOO_LARGE;

  public static final int BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.itemBytesMax();

  /** Call this before an item's texts are copied, because the copies are not reserved. */
  public static void check(long textBytes) throws DefectException {
    if (textBytes > BYTES_MAX) {
      throw new DefectException(TOO_LARGE);
    }
  }

  @Override
  public String description() {
    return "too large for the server's heap (expected: at most " + BYTES_MAX + " bytes)";
  }
}
