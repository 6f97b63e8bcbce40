package io.heliograph.alertingruntime.health;

/** A check could not decide, because it lacks data. */
public final class IncompleteCheckException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /**
   * @param reason all tenants can see it, so it must name none of them and none of their data
   */
  public IncompleteCheckException(String reason) {
    super(reason, null, false, false);
  }
}
