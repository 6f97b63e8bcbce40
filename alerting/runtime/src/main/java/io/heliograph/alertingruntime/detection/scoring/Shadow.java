package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Detector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A candidate in shadow mode: it scores the same steps as the active model, but sends no
 * notifications. It starts from the active model's trained state. Confined to one thread.
 */
public final class Shadow {

  /** More than a comparison needs. */
  private static final int INCIDENTS_MAX = 10_000;

  private final Detector detector;

  /** The incidents by ID, oldest first. */
  private final Map<String, Found> incidents;

  /**
   * An incident that would have triggered a notification.
   *
   * @param closedUnixSeconds 0 while it is open
   */
  public record Found(List<String> services, long startUnixSeconds, long closedUnixSeconds) {}

  private Shadow(Detector detector, Map<String, Found> incidents) {
    this.detector = detector;
    this.incidents = incidents;
  }

  static Shadow of(Detector active, DetectorSettings settings) {
    return new Shadow(Detector.decode(settings, active.encode()), new LinkedHashMap<>());
  }

  Detector detector() {
    return detector;
  }

  Shadow renamed(Map<String, String> services) {
    Map<String, Found> renamed = new LinkedHashMap<>(incidents);
    renamed.replaceAll((_, found) ->
        new Found(
            found.services.stream()
                .map(name -> services.getOrDefault(name, name))
                .sorted()
                .distinct()
                .toList(),
            found.startUnixSeconds,
            found.closedUnixSeconds));
    return new Shadow(detector.renamed(services), renamed);
  }

  /**
   * Scores a step.
   *
   * @param sinceUnixSeconds incidents that opened earlier belong to the active model
   */
  void step(Step step, long sinceUnixSeconds) {
    for (Incident incident : detector.step(step)) {
      boolean isKnown = incidents.containsKey(incident.id());
      if (!incident.mergedInto().isEmpty()) {
        incidents.remove(incident.id());
      } else if (incident.openedUnixSeconds() >= sinceUnixSeconds
          && (isKnown || incidents.size() < INCIDENTS_MAX)) {
        incidents.put(incident.id(), found(incident));
      }
    }
  }

  private static Found found(Incident incident) {
    TreeSet<String> services = new TreeSet<>();
    incident.alerts().stream().map(ServiceAlert::service).forEach(services::add);
    return new Found(
        List.copyOf(services), incident.startUnixSeconds(), incident.closedUnixSeconds());
  }

  List<Found> incidents() {
    return List.copyOf(incidents.values());
  }

  byte[] encode() {
    ByteOutput out = new ByteOutput(1024);
    out.byteString(detector.encode());
    out.varint(incidents.size());
    incidents.forEach((id, found) -> {
      out.string(id);
      out.varint(found.services.size());
      found.services.forEach(service -> out.string(service));
      out.u64(found.startUnixSeconds);
      out.u64(found.closedUnixSeconds);
    });
    return out.toByteArray();
  }

  /**
   * Restores a shadow from its serialized state.
   *
   * @throws IllegalArgumentException if the detector's state has another version
   */
  static Shadow decode(DetectorSettings settings, byte[] state) {
    ByteInput in = new ByteInput(state);
    Detector detector = Detector.decode(settings, in.byteString());
    Map<String, Found> incidents = new LinkedHashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      String id = in.string();
      TreeSet<String> services = new TreeSet<>();
      for (int names = in.count(); names > 0; names--) {
        services.add(in.string());
      }
      incidents.put(id, new Found(List.copyOf(services), in.u64(), in.u64()));
    }
    return new Shadow(detector, incidents);
  }
}
