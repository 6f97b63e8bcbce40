package io.heliograph.alertingruntime.detection.decision;

import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.ModelChoice;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.ServiceSettings;

/**
 * The settings that a tenant's detection uses from some time on.
 *
 * @param candidate the same as the present settings if no other model is on trial
 */
public record Model(ModelChoice choice, DetectorSettings present, DetectorSettings candidate) {

  /** The model of a tenant that has chosen none. */
  public static final Model STANDARD = of(ModelChoice.getDefaultInstance());

  /**
   * Reads a choice.
   *
   * @throws IllegalArgumentException if it has settings that there aren't
   */
  public static Model of(ModelChoice choice) {
    DetectorSettings present = settings(choice.getSettings());
    return new Model(
        choice,
        present,
        choice.getCandidate().isEmpty() ? present : settings(choice.getCandidate()));
  }

  private static DetectorSettings settings(String text) {
    return text.isEmpty() ? DetectorSettings.STANDARD : DetectorSettings.parse(text);
  }

  public long unixSeconds() {
    return choice.getTimeUnixNano() / StoredSteps.NANOS_PER_SECOND;
  }

  public boolean isTrial() {
    return !choice.getCandidate().isEmpty();
  }

  /** Whether the candidate scores and tells nobody. */
  public boolean hasShadow() {
    return isTrial() && !choice.getSplit();
  }

  /** The settings of the detector whose incidents people are told of. */
  public ServiceSettings settings() {
    return new ServiceSettings(present, choice.getSplit() ? candidate : present);
  }
}
