package io.heliograph.cli.deletion;

import com.google.protobuf.Message;
import io.heliograph.api.v1.DeletionExample;
import io.heliograph.api.v1.DeletionMatches;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that shows a deletion's preview, and runs the deletion once the user confirms it. */
abstract class ConfirmedDeletion extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Option(names = "--dry-run", description = "only show what would be deleted")
  private boolean isDryRun;

  @Option(names = "--yes", description = "delete without asking")
  private boolean isConfirmed;

  private final Optional<Environment.Prompt> prompt;
  private final String noun;

  /**
   * @param noun names one item, such as {@code span}
   */
  ConfirmedDeletion(Environment environment, String noun) {
    super(environment);
    this.prompt = environment.prompt();
    this.noun = noun;
  }

  /** Builds the deletion, inside the request for its preview. */
  abstract PreviewDeletionRequest request(TimeRange range);

  /** Runs the deletion that was previewed, and {@linkplain #report reports} its outcome. */
  abstract void delete(HeliographClient client, PreviewDeletionRequest previewed);

  @Override
  public final Integer call() {
    // Built once, so that a relative time does not move while the user reads the preview.
    PreviewDeletionRequest request = request(range.range());
    // LogQL labels are looked up in the index, which must have those of all acknowledged records.
    boolean isLogql = !request.getLogRecords().getLogql().isEmpty();
    try (HeliographClient client = isLogql ? server.connectStrongly() : server.connect()) {
      PreviewDeletionResponse preview = client.adminService().previewDeletion(request);
      output.print(List.of(preview), page -> show(preview, page));
      preview.getWarningsList().forEach(output.notices()::print);
      if (isDryRun) {
        return ExitStatus.found(preview.getDeleted().getCount() > 0);
      }
      if (!isConfirmed && prompt.isEmpty()) {
        output.notices().print("nothing was deleted: there is no terminal to ask; add --yes");
        return ExitStatus.WRONG_USAGE;
      }
      // Ask even if nothing matches: incidents and summaries can still have the text.
      if (!isConfirmed && !isAccepted(preview)) {
        output.notices().print("nothing was deleted");
        return ExitStatus.FAILED;
      }
      delete(client, request);
      return ExitStatus.FOUND;
    }
  }

  private boolean isAccepted(PreviewDeletionResponse preview) {
    String question =
        "Permanently delete %s on %s? Type yes to confirm: "
            .formatted(count(preview.getDeleted(), preview), server.address());
    return prompt.flatMap(user -> user.ask(question)).map(String::strip).equals(Optional.of("yes"));
  }

  private void show(PreviewDeletionResponse preview, Page page) {
    long series = preview.getSeriesCount();
    page.title(
        "Would delete "
            + count(preview.getDeleted(), preview)
            + (series > 0 ? " of " + series + " series" : ""));
    showExamples(preview.getDeleted(), page);
    if (preview.getEscaped().getCount() > 0) {
      page.title(
          "Would keep "
              + count(preview.getEscaped(), preview)
              + " with a match only after an escape, such as \\n; --include-escaped deletes these too");
      showExamples(preview.getEscaped(), page);
    }
  }

  private String count(DeletionMatches matches, PreviewDeletionResponse preview) {
    return (preview.getComplete() ? "" : "at least ") + Formats.count(matches.getCount(), noun);
  }

  /** The text is not cut to the terminal's width, which could hide the part that matches. */
  private static void showExamples(DeletionMatches matches, Page page) {
    for (DeletionExample example : matches.getExamplesList()) {
      page.line(
          Formats.printable(
              String.join(
                  "  ",
                  Formats.timeMillis(example.getTimeUnixNano()),
                  example.getService(),
                  example.getText())));
    }
  }

  /**
   * Prints the response of a deletion.
   *
   * @param deleted the count with its noun
   */
  final void report(
      Message response, String deleted, List<String> warnings, List<String> unsearchedPlaces) {
    output.print(
        List.of(response),
        page -> {
          page.title("Deleted " + deleted + ". These places were not searched:");
          unsearchedPlaces.forEach(place -> page.line("- " + Formats.printable(place)));
        });
    warnings.forEach(output.notices()::print);
  }
}
