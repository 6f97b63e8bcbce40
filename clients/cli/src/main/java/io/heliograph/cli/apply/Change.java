package io.heliograph.cli.apply;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.heliograph.api.v1.CheckDocumentRequest;
import io.heliograph.api.v1.DocumentInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The creation, update or deletion of one document.
 *
 * @param stored the version that is replaced; empty for a creation
 * @param storedText the {@linkplain DocumentKind#comparable comparable} content of that version
 * @param definition the new content; empty for a deletion
 */
record Change(
    DocumentId id,
    Optional<DocumentInfo> stored,
    String storedText,
    Optional<Definition> definition) {

  private static final int CONTEXT_LINES = 2;

  long baseVersion() {
    return stored.map(DocumentInfo::getVersion).orElse(0L);
  }

  CheckDocumentRequest checkRequest(List<String> plannedTeams) {
    return CheckDocumentRequest.newBuilder()
        .setChecksTeams(true)
        .addAllPlannedTeams(plannedTeams)
        .setKey(id.key())
        .setJson(definition.map(one -> one.json().toString()).orElse(""))
        .build();
  }

  /** The rules that the document no longer has afterwards. */
  List<String> removedRules() {
    if (stored.isEmpty()) {
      return List.of();
    }
    List<String> rules = new ArrayList<>(RuleNames.of(id, storedText));
    definition.ifPresent(
        one -> RuleNames.of(id, id.kind().comparable(one.json())).forEach(rules::remove));
    return Collections.unmodifiableList(rules);
  }

  /** A line for the change, and one for each rule that it removes. */
  Stream<String> summary() {
    return Stream.concat(
        Stream.of(toString()), removedRules().stream().map(rule -> "  remove " + rule));
  }

  /** An update as a unified diff from the server to the file, without credentials. */
  List<String> difference() {
    if (stored.isEmpty() || definition.isEmpty()) {
      return List.of();
    }
    List<String> before = shown(storedText);
    List<String> after = shown(id.kind().comparable(definition.get().json()));
    return before.equals(after)
        ? List.of("(a hidden value differs)")
        : UnifiedDiffUtils.generateUnifiedDiff(
                "", "", before, DiffUtils.diff(before, after), CONTEXT_LINES)
            .stream()
            .skip(2)
            .toList();
  }

  private List<String> shown(String text) {
    return (id.kind() == DocumentKind.RECEIVER ? ReceiverText.masked(text) : text).lines().toList();
  }

  @Override
  public String toString() {
    return definition
        .map(one -> (stored.isEmpty() ? "create " : "update ") + id + " from " + one.file())
        .orElse("delete " + id);
  }
}
