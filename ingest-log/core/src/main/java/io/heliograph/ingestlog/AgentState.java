package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.log.LogPosition;

/** The state of a consumer agent. */
public sealed interface AgentState {

  /** The agent is applying frames or waiting for new ones. */
  record Running() implements AgentState {}

  /**
   * Storage is temporarily unavailable; the agent retries.
   *
   * @param position the frame that is being retried
   * @param cause the most recent storage error
   */
  record Stalled(LogPosition position, Throwable cause) implements AgentState {
    public Stalled {
      requireNonNull(position, "position");
      requireNonNull(cause, "cause");
    }
  }

  /**
   * The consumer cannot continue and the agent has stopped. Other consumers are not affected.
   *
   * @param position the frame at which the agent stopped
   * @param cause the exception that the consumer threw
   */
  record Failed(LogPosition position, Throwable cause) implements AgentState {
    public Failed {
      requireNonNull(position, "position");
      requireNonNull(cause, "cause");
    }
  }

  /** The agent was closed. */
  record Closed() implements AgentState {}
}
