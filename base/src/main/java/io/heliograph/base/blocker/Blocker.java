package io.heliograph.base.blocker;

/**
 * A condition that stops retention, thinning, backup or readiness. It cannot be reported without a
 * way out. Immutable.
 *
 * @param problem the cause and its effect, in lower case and without a full stop
 */
public record Blocker(String problem, Remedy remedy) {

  /** The line that a status, a probe or the server's log shows. */
  public String message() {
    return problem + "; " + remedy.text();
  }
}
