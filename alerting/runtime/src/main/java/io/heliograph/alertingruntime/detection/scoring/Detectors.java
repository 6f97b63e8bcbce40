package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.alertingruntime.detection.decision.Model;
import io.heliograph.alertingruntime.detection.decision.ModelDocuments;
import io.heliograph.detection.Decision;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Detector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's detector, and the shadow of a candidate while there is one. Confined to one thread.
 */
public final class Detectors {

  private final Detector present;
  private @Nullable Shadow shadow;
  private Model model = Model.STANDARD;

  private Detectors(Detector present) {
    this.present = present;
  }

  static Detectors create() {
    return new Detectors(Detector.create(DetectorSettings.STANDARD));
  }

  /** That people are told by. */
  Detector present() {
    return present;
  }

  /** Goes by another model from the next step on. What was learned stays. */
  void use(Model next) {
    if (next.equals(model)) {
      return;
    }
    present.use(next.settings());
    shadow = next.hasShadow() ? Shadow.of(present, next.candidate()) : null;
    model = next;
  }

  void decide(Decision decision) {
    present.decide(decision);
    if (shadow != null) {
      shadow.decide(decision);
    }
  }

  /** Goes on with what another detector has learned of a service. */
  void relearn(String service, Detector learned) {
    present.relearn(service, learned);
    if (shadow != null) {
      shadow.relearn(service, learned);
    }
  }

  /** Returns what people are told of. */
  List<Incident> step(Step step) {
    if (shadow != null) {
      shadow.step(step, model.unixSeconds());
    }
    return present.step(step);
  }

  /** The findings of a model's shadow; none before its first step. */
  public List<Shadow.Found> shadowIncidents(Model of) {
    return shadow == null || !model.equals(of) ? List.of() : shadow.incidents();
  }

  /** The shadow's state; empty if there is none. */
  public byte[] encodeShadow() {
    return shadow == null ? new byte[0] : shadow.encode();
  }

  /**
   * Goes on where others were encoded.
   *
   * @param models that the tenant has had
   * @throws IllegalArgumentException if a state is of another version
   */
  static Detectors decode(byte[] present, byte[] shadow, List<Model> models) {
    Detectors decoded = new Detectors(Detector.decode(DetectorSettings.STANDARD, present));
    Model last = ModelDocuments.at(models, decoded.present.unixSeconds());
    if (last.hasShadow() == shadow.length > 0) {
      decoded.present.use(last.settings());
      decoded.shadow = last.hasShadow() ? Shadow.decode(last.candidate(), shadow) : null;
      decoded.model = last;
    }
    return decoded;
  }
}
