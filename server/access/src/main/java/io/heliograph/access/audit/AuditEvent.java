package io.heliograph.access.audit;

/**
 * An action that was performed or denied. No field contains a secret.
 *
 * @param principal empty if the caller is unknown
 * @param credentialId empty if there is none
 * @param tenant empty if the event concerns no tenant
 * @param action the action's name, such as {@code AdminService/DeleteSpans} or {@code login}
 * @param request the request's content; may be empty
 * @param outcome {@code ok}, {@code begun}, or a status with its reason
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
