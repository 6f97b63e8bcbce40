package io.heliograph.alertingruntime.detection.decision;

import io.heliograph.alertingruntime.detection.incident.Sentences;
import io.heliograph.api.v1.DetectionDecision;
import io.heliograph.api.v1.ServiceDecisions;

/**
 * The threshold that the evidence must reach for a service's alert at some time.
 *
 * @param learned from the service's past; 1 if it has taught nothing else
 * @param noise the least that it is because incidents were noise; 0 if none was
 * @param noiseEndUnixNanos until when
 */
public record Limits(double learned, double noise, long noiseEndUnixNanos) {

  public static Limits of(ServiceDecisions decisions, long unixNanos) {
    double learned = 1;
    double noise = 0;
    long noiseEnd = 0;
    for (DetectionDecision decision : decisions.getDecisionsList()) {
      if (decision.getTimeUnixNano() > unixNanos) {
        continue;
      }
      if (decision.hasLearnedLimit()) {
        learned = decision.getLearnedLimit();
      } else if (decision.hasNoiseLimit()) {
        noise = decision.getNoiseLimit();
        noiseEnd = decision.getEndUnixNano();
      }
    }
    return new Limits(learned, noiseEnd > unixNanos ? noise : 0, noiseEnd);
  }

  public double limit() {
    return Math.max(learned, noise);
  }

  /** Why it is another than 1, for people; empty if it isn't. */
  public String reason() {
    if (noise > learned) {
      return "incidents were called noise; until " + Sentences.day(noiseEndUnixNanos);
    }
    return learned == 1 ? "" : "the last week had more than one alert that nobody called a problem";
  }
}
