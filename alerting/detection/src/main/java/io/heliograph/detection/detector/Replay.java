package io.heliograph.detection.detector;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A detector over steps of the past, whose alerts are judged from some time on. The services'
 * limits are learned the night before, from the week until then.
 *
 * <p>Confined to one thread.
 */
public final class Replay {

  /** Which alert of which service. */
  private record Key(String service, long openedUnixSeconds) {}

  private final Detector detector;
  private final long judgedUnixSeconds;
  private final Map<Key, ServiceAlert> alerts = new LinkedHashMap<>();
  private boolean isJudged;

  /**
   * @param judgedUnixSeconds from when on alerts count
   */
  public Replay(DetectorSettings settings, long judgedUnixSeconds) {
    this(Detector.create(settings), judgedUnixSeconds);
  }

  /**
   * @param detector that may have learned already
   */
  public Replay(Detector detector, long judgedUnixSeconds) {
    this.detector = detector;
    this.judgedUnixSeconds = judgedUnixSeconds;
  }

  /**
   * @throws IllegalArgumentException if the step isn't later than the last one
   */
  public void step(Step step) {
    if (!isJudged && step.unixSeconds() >= judgedUnixSeconds) {
      isJudged = true;
      detector.learnLimits(List.of()).forEach(detector::decide);
    }
    for (Incident incident : detector.step(step)) {
      for (ServiceAlert alert : incident.alerts()) {
        if (alert.openedUnixSeconds() >= judgedUnixSeconds) {
          alerts.put(new Key(alert.service(), alert.openedUnixSeconds()), alert);
        }
      }
    }
  }

  /** How well the detection does for each service at the end. */
  public List<ServiceHealth> health() {
    return detector.health();
  }

  /** The alerts that opened in the time that is judged, as they were last. */
  public List<ServiceAlert> alerts() {
    return new ArrayList<>(alerts.values());
  }
}
