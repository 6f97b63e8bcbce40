package io.heliograph.base.tenant;

/** A background check could not finish, because it lacks data or has reached a limit. */
public final class IncompleteCheckException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /**
   * @param reason all tenants can see it, so it must name none of them and none of their data
   */
  public IncompleteCheckException(String reason) {
    super(reason, null, false, false);
  }
}
