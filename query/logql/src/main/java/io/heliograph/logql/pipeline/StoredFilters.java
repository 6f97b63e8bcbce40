package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage;
import java.util.ArrayList;
import java.util.List;

/** Finds the filters of a pipeline that see unmodified stored data, and so can be applied first. */
final class StoredFilters {

  private StoredFilters() {}

  static List<Stage> of(List<Stage> stages) {
    List<Stage> filters = new ArrayList<>();
    boolean isLineStored = true;
    boolean areLabelsStored = true;
    for (Stage stage : stages) {
      switch (stage) {
        case Stage.LineFilter filter -> addIf(isLineStored, filter, filters);
        case Stage.LabelFilter filter -> addIf(areLabelsStored, filter, filters);
        case Stage.Decolorize decolorize -> isLineStored = false;
        case Stage.LineFormat format -> isLineStored = false;
        case Stage.Unpack unpack -> {
          isLineStored = false;
          areLabelsStored = false;
        }
        // Later filters must not move ahead of distinct, or it would keep different lines.
        case Stage.Distinct distinct -> {
          return filters;
        }
        case Stage.Json json -> areLabelsStored = false;
        case Stage.Logfmt logfmt -> areLabelsStored = false;
        case Stage.Pattern pattern -> areLabelsStored = false;
        case Stage.Regexp regexp -> areLabelsStored = false;
        case Stage.LabelFormat format -> areLabelsStored = false;
        case Stage.Keep keep -> areLabelsStored = false;
        case Stage.Drop drop -> areLabelsStored = false;
        case Stage.Unwrap unwrap -> areLabelsStored = false;
      }
    }
    return filters;
  }

  private static void addIf(boolean isStored, Stage filter, List<Stage> filters) {
    if (isStored) {
      filters.add(filter);
    }
  }
}
