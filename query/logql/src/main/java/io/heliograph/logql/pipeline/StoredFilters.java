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
      // Later filters must not move ahead of distinct, or it would keep different lines.
      if (stage instanceof Stage.Distinct) {
        break;
      }
      if ((stage instanceof Stage.LineFilter && isLineStored)
          || (stage instanceof Stage.LabelFilter && areLabelsStored)) {
        filters.add(stage);
      }
      areLabelsStored &= !changesLabels(stage);
      isLineStored &= !changesLine(stage);
    }
    return filters;
  }

  private static boolean changesLabels(Stage stage) {
    return switch (stage) {
      case Stage.LineFilter _, Stage.LabelFilter _, Stage.Decolorize _, Stage.LineFormat _ -> false;
      default -> true;
    };
  }

  static boolean changesLine(Stage stage) {
    return stage instanceof Stage.Decolorize
        || stage instanceof Stage.LineFormat
        || stage instanceof Stage.Unpack;
  }
}
