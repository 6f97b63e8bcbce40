package io.heliograph.receiver.translation;

/** Aborts reading an invalid item. The remaining items are still read. */
public final class DefectException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Defect defect;

  public DefectException(Defect defect) {
    super(defect.description(), null, false, false);
    this.defect = defect;
  }

  public Defect defect() {
    return defect;
  }
}
