package io.heliograph.access.audit;

/**
 * Something that was done or refused. None of its texts has a secret.
 *
 * @param principal empty if he is not known
 * @param credentialId empty if there is none
 * @param tenant empty if it concerns none
 * @param action such as {@code AdminService/DeleteSpans} or {@code login}
 * @param request what was asked for; may be empty
 * @param outcome {@code ok}, {@code begun}, or a status and why
 * @param peer the client's address
 */
public record AuditEvent(
    Kind kind,
    String principal,
    String credentialId,
    String tenant,
    String action,
    String request,
    String outcome,
    String peer) {

  /** The outcome of a success. */
  public static final String OK = "ok";

  /** The kind of event. */
  public enum Kind {
    QUERY,
    CHANGE,
    REFUSAL
  }
}
