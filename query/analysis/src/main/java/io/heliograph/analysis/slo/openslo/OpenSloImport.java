package io.heliograph.analysis.slo.openslo;

import static java.util.stream.Collectors.joining;

import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.ImportedSlo;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloFile;
import io.heliograph.api.v1.SloSlices;
import io.heliograph.documentstore.DocumentKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts OpenSLO files to valid SLOs, one per objective. Confined to one thread. */
public final class OpenSloImport {

  private static final int BYTES_MAX = 1 << 20;
  private static final int SLOS_MAX = 500;

  private static final List<String> SPEC_FIELDS =
      List.of(
          "description service serviceRef indicator indicatorRef sli sliRef timeWindow timeWindows budgetingMethod objectives alertPolicies"
              .split(" "));

  private static final List<String> OBJECTIVE_FIELDS =
      List.of(
          "displayName labels op value target targetPercent timeSliceTarget timeSliceWindow ratioMetric ratioMetrics indicator indicatorRef sli sliRef compositeWeight"
              .split(" "));

  private final Map<String, Slo> slos = new LinkedHashMap<>();
  private final Set<String> errors = new LinkedHashSet<>();
  private final SpecObjects objects = new SpecObjects(errors);
  private int objectiveCount;

  private OpenSloImport() {}

  /**
   * Reads files. An SLO that cannot be converted is reported, and does not affect the others.
   *
   * @throws IllegalArgumentException if a file cannot be parsed, or no SLO can be converted
   */
  public static ImportSlosResponse read(List<SloFile> files) {
    long sizeBytes = files.stream().mapToLong(file -> file.getContent().size()).sum();
    if (sizeBytes > BYTES_MAX) {
      throw new IllegalArgumentException(
          "%d bytes (expected: at most %d)".formatted(sizeBytes, BYTES_MAX));
    }
    OpenSloImport reader = new OpenSloImport();
    files.forEach(reader.objects::add);
    reader.objects.slos().forEach(reader::add);
    return reader.response();
  }

  private ImportSlosResponse response() {
    if (slos.isEmpty()) {
      throw new IllegalArgumentException(
          errors.isEmpty()
              ? "no SLO found (expected: an object with apiVersion: openslo/v1 and kind: SLO)"
              : errors.stream().limit(5).collect(joining("; ")));
    }
    ImportSlosResponse.Builder response =
        ImportSlosResponse.newBuilder().addAllErrors(errors).addAllNotices(objects.notices());
    slos.forEach(
        (name, slo) -> response.addSlos(ImportedSlo.newBuilder().setName(name).setSlo(slo)));
    return response.build();
  }

  private void add(SpecValue object) {
    try {
      for (ImportedSlo converted : convert(object)) {
        if (slos.putIfAbsent(converted.getName(), converted.getSlo()) != null) {
          errors.add(object.at("an earlier SLO is also named " + converted.getName()));
        }
      }
    } catch (IllegalArgumentException e) {
      errors.add(String.valueOf(e.getMessage()));
    }
    if (objectiveCount > SLOS_MAX) {
      throw new IllegalArgumentException("too many SLOs (expected: at most " + SLOS_MAX + ")");
    }
  }

  private List<ImportedSlo> convert(SpecValue object) {
    SpecValue metadata = object.require("metadata");
    SpecValue spec = object.require("spec");
    objects.noticeOthers(spec, SPEC_FIELDS);
    List<SpecValue> objectives = spec.require("objectives").items();
    objectiveCount += Math.max(1, objectives.size());
    if (objectives.isEmpty() || objectiveCount > SLOS_MAX) {
      throw spec.error("no objectives");
    }
    Slo common = common(metadata, spec);
    List<ImportedSlo> converted = new ArrayList<>();
    for (SpecValue objective : objectives) {
      Slo.Builder slo = withObjective(common.toBuilder(), spec, objective, objectives.size());
      String name = metadata.require("name").literal();
      if (objectives.size() > 1) {
        String label = objective.prose("displayName");
        label = label.isEmpty() ? String.valueOf(converted.size() + 1) : label;
        name += "-" + label.toLowerCase(Locale.ROOT);
        slo.setTitle(slo.getTitle() + ": " + label);
      }
      converted.add(checked(object, name, slo.build()));
    }
    return converted;
  }

  /** The fields that all objectives of an SLO share. */
  private Slo common(SpecValue metadata, SpecValue spec) {
    String title = metadata.prose("displayName");
    Slo.Builder slo =
        Slo.newBuilder()
            .setTitle(title.isEmpty() ? metadata.require("name").literal() : title)
            .setDescription(spec.prose("description"))
            .setService(spec.find("service", "serviceRef").map(SpecValue::literal).orElse(""))
            .setWindow(SpecWindows.of(objects, spec));
    addLabels(metadata, slo);
    new SpecAlerts(objects).addTo(slo, spec);
    return slo.build();
  }

  private Slo.Builder withObjective(
      Slo.Builder slo, SpecValue spec, SpecValue objective, int objectives) {
    objects.noticeOthers(objective, OBJECTIVE_FIELDS);
    if (objectives > 1 && SpecIndicators.hasIndicator(objective)) {
      throw objective.error("composite SLOs are not supported; write one SLO per indicator");
    }
    addLabels(objective, slo);
    slices(spec, objective).ifPresent(slo::setSlices);
    if (objective.find("target").isPresent() && objective.find("targetPercent").isPresent()) {
      throw objective.error("both target and targetPercent (expected: one)");
    }
    SpecValue target = objective.require("target", "targetPercent");
    double percent = target.percent(target.key().equalsIgnoreCase("target"));
    if (percent < 1) {
      objects.notice(target, "the target is only " + percent + "%");
    }
    return slo.setTargetPercent(percent).setRatio(new SpecIndicators(objects).of(spec, objective));
  }

  private static Optional<SloSlices> slices(SpecValue spec, SpecValue objective) {
    Optional<SpecValue> method = spec.find("budgetingMethod");
    SloSlices.Builder slices = SloSlices.newBuilder();
    objective.find("timeSliceWindow").map(SpecWindows::minutes).ifPresent(slices::setDuration);
    return switch (method.map(SpecValue::keyword).orElse("occurrences")) {
      case "occurrences" -> Optional.empty();
      case "ratiotimeslices" -> Optional.of(slices.build());
      case "timeslices" -> {
        SpecValue target = objective.require("timeSliceTarget");
        if (target.percent(true) <= 0) {
          throw target.invalid("above 0");
        }
        yield Optional.of(slices.setTargetPercent(target.percent(true)).build());
      }
      default -> throw method.orElseThrow().invalid("Occurrences, Timeslices or RatioTimeslices");
    };
  }

  private static void addLabels(SpecValue owner, Slo.Builder slo) {
    for (SpecValue label : owner.find("labels").map(SpecValue::fields).orElse(List.of())) {
      slo.putLabels(
          label.key().replaceAll("\\W", "_"),
          label.items().stream().map(SpecValue::literal).collect(joining(",")));
    }
  }

  private ImportedSlo checked(SpecValue object, String name, Slo slo) {
    String document = name.replaceAll("[^\\w.-]+", "-").replaceAll("^[_.-]+|-+$", "");
    if (!DocumentKey.isName(document)) {
      throw object.error("name: '%s' (expected: %s)".formatted(name, DocumentKey.NAME_RULE));
    }
    try {
      Objective.of(slo)
          .checks()
          .inexact()
          .forEach(one -> objects.notice(object, "SLO " + name + ": " + one));
    } catch (IllegalArgumentException e) {
      throw object.error("SLO " + name + ": " + e.getMessage());
    }
    return ImportedSlo.newBuilder().setName(document).setSlo(slo).build();
  }
}
