package io.heliograph.query.admin;

import io.grpc.Status;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.List;

/**
 * Postpones deletions by words, body fields or levels during a rolling upgrade. Each replica
 * evaluates a deletion's filter itself. An older one does not find a word after an escape, or the
 * level of {@code ERRO[0007]}, so it would keep records that the others delete.
 */
public final class TextDeletions {
  private TextDeletions() {}

  /**
   * Rejects a filter on log records that older servers evaluate differently.
   *
   * @throws io.grpc.StatusRuntimeException FAILED_PRECONDITION until these servers are upgraded
   */
  public static void check(Filter filter, List<String> olderServers) {
    if (!olderServers.isEmpty() && dependsOnTextRules(filter)) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "cannot delete log records by words, body fields or levels, because older servers would delete different records; upgrade "
                  + String.join(", ", olderServers)
                  + ", or use a regular expression")
          .asRuntimeException();
    }
  }

  private static boolean dependsOnTextRules(Filter filter) {
    return switch (filter) {
      case Filter.All _, Filter.None _ -> false;
      case Filter.And and -> and.parts().stream().anyMatch(TextDeletions::dependsOnTextRules);
      case Filter.Or or -> or.parts().stream().anyMatch(TextDeletions::dependsOnTextRules);
      case Filter.Not not -> dependsOnTextRules(not.part());
      case Filter.Word _, Filter.Phrase _, Filter.WordPrefix _ -> true;
      case Filter.Leaf leaf ->
          leaf.field() instanceof Field.Intrinsic(String name)
              && (RecordFields.isInBody(name) || name.equals(RecordFields.SEVERITY));
    };
  }
}
