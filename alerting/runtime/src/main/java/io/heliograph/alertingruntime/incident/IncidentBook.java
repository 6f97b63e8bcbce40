package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.FiredRule;
import java.time.Instant;

/**
 * Where rules that fire become incidents, in the same list as what the detection finds. There is
 * one open incident for each rule and set of labels. Thread-safe; waits for nothing.
 */
public interface IncidentBook {

  /**
   * A rule's alert fires, or still does: to be told again every few minutes, as an incident that
   * nobody tells of any more is closed.
   *
   * @param at since when
   * @return the incident's ID, the same for as long as it is open
   */
  String fired(String tenant, FiredRule rule, Instant at);

  /** A rule's alert fires no more; nothing happens if no incident of it is open. */
  void resolved(String tenant, FiredRule rule, Instant at);
}
