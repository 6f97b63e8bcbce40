package io.heliograph.alertingruntime.detection.decision;

import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.ModelChoice;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.ServiceSettings;

/**
 * The settings that a tenant's anomaly detection uses from a given time on.
 *
 * @param candidate the candidate settings; equal to the active settings if there is no trial
 */
public record Model(ModelChoice choice, DetectorSettings active, DetectorSettings candidate) {

  /** The model of a tenant that has chosen none. */
  public static final Model STANDARD = of(ModelChoice.getDefaultInstance());

  /**
   * Parses a choice.
   *
   * @throws IllegalArgumentException if its settings are invalid
   */
  public static Model of(ModelChoice choice) {
    DetectorSettings active = settings(choice.getSettings());
    return new Model(
        choice, active, choice.getCandidate().isEmpty() ? active : settings(choice.getCandidate()));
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

  /** Whether the candidate runs in shadow mode: it scores steps, but sends no notifications. */
  public boolean hasShadow() {
    return isTrial() && !choice.getSplit();
  }

  /** The settings of the detector whose incidents trigger notifications. */
  public ServiceSettings settings() {
    return new ServiceSettings(active, choice.getSplit() ? candidate : active);
  }
}
