package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.alertingruntime.detection.decision.Model;
import io.heliograph.alertingruntime.detection.decision.ModelDocuments;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.detection.Decision;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.detector.Detector;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A tenant's active detector, and the candidate in shadow mode if any. Confined to one thread. */
public final class Detectors {

  private Detector active;
  private @Nullable Shadow shadow;
  private Model model = Model.STANDARD;

  private Detectors(Detector active) {
    this.active = active;
  }

  static Detectors create() {
    return new Detectors(Detector.create(DetectorSettings.STANDARD));
  }

  /** The active detector, whose incidents trigger notifications. */
  Detector active() {
    return active;
  }

  /** Switches to another model from the next step on, and keeps the trained state. */
  void use(Model next) {
    if (next.equals(model)) {
      return;
    }
    active.use(next.settings());
    shadow = next.hasShadow() ? Shadow.of(active, next.candidate()) : null;
    model = next;
  }

  private List<Detector> all() {
    return shadow == null ? List.of(active) : List.of(active, shadow.detector());
  }

  void decide(Decision decision) {
    all().forEach(one -> one.decide(decision));
  }

  /**
   * A deletion erases the series of an error pattern, and its text must leave the baselines too.
   * They are compared with the series once per hour, so a crash or a restore misses no deletion.
   */
  void forgetDeleted(long unixSeconds, StoredSteps steps, MemoryBudget memory) {
    UnaryOperator<Set<String>> deleted = idle -> steps.withoutSeries(idle, unixSeconds, memory);
    all().forEach(one -> one.forgetErrorPatterns(deleted));
  }

  void rename(Map<String, String> services) {
    active = active.renamed(services);
    shadow = shadow == null ? null : shadow.renamed(services);
  }

  /** Limits the baselines of both. The shadow gets at most half. */
  void limitMemory(long bytes) {
    active.limitMemory(shadow == null ? bytes : bytes - shadow.detector().sizeBytes());
    if (shadow != null) {
      shadow.detector().limitMemory(bytes / 2);
    }
  }

  long sizeBytes() {
    return all().stream().mapToLong(Detector::sizeBytes).sum();
  }

  /** Replaces a service's models with those of another detector. */
  void retrain(String service, Detector learned) {
    all().forEach(one -> one.retrain(service, learned));
  }

  /** Scores a step with both detectors, and returns the active detector's changed incidents. */
  List<Incident> step(Step step, CalendarHistory calendars, Predicate<String> isForgotten) {
    for (Detector one : all()) {
      one.forget(isForgotten);
      one.use(calendars);
    }
    if (shadow != null) {
      shadow.step(step, model.unixSeconds());
    }
    return active.step(step);
  }

  /** The incidents that a model found in shadow mode; empty before its first step. */
  public List<Shadow.Found> shadowIncidents(Model of) {
    return shadow == null || !model.equals(of) ? List.of() : shadow.incidents();
  }

  /** The shadow's state; empty if there is none. */
  public byte[] encodeShadow() {
    return shadow == null ? new byte[0] : shadow.encode();
  }

  /**
   * Restores the detectors from their serialized states.
   *
   * @param models the tenant's model history
   * @throws IllegalArgumentException if a state has another version
   */
  static Detectors decode(byte[] active, byte[] shadow, List<Model> models) {
    Detectors decoded = new Detectors(Detector.decode(DetectorSettings.STANDARD, active));
    Model last = ModelDocuments.at(models, decoded.active.unixSeconds());
    if (last.hasShadow() == shadow.length > 0) {
      decoded.active.use(last.settings());
      decoded.shadow = last.hasShadow() ? Shadow.decode(last.candidate(), shadow) : null;
      decoded.model = last;
    }
    return decoded;
  }
}
