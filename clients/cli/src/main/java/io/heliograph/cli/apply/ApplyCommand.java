package io.heliograph.cli.apply;

import io.heliograph.api.v1.PreviewRetentionResponse;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.ServerOptions;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.TerminalPage;
import io.heliograph.cli.view.RetentionTables;
import io.heliograph.client.HeliographClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph apply DIR}. */
@Command(
    name = "apply",
    description =
        "Makes dashboards, rules, receivers, SLOs and retention rules match the files in a directory.")
public final class ApplyCommand implements Callable<Integer> {

  /** The exit status of a dry run that finds a difference. */
  private static final int EXIT_DRIFT = 4;

  private final Environment environment;
  private final List<String> problems = new ArrayList<>();

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ServerOptions server;
  @Mixin private final Author author = new Author();

  @Parameters(paramLabel = "DIR", description = "directory with JSON and YAML files")
  private Path directory = Path.of("");

  @Option(
      names = "--dry-run",
      description = "only show the difference; exit with 4 if there is one")
  private boolean isDryRun;

  @Option(
      names = "--source",
      paramLabel = "NAME",
      description = "name under which the server records these files (default: that of DIR)")
  private @Nullable String source;

  @Option(names = "--prune", description = "delete this source's documents whose files are gone")
  private boolean prunes;

  @Option(names = "--force", description = "proceed despite conflicts, such as edits in the UI")
  private boolean isForced;

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      description =
          "directory with a file for each secret that lacks a variable HELIOGRAPH_APPLY_SECRET_NAME")
  private @Nullable Path secrets;

  public ApplyCommand(Environment environment) {
    this.environment = environment;
    this.server = new ServerOptions(environment);
  }

  @Override
  public Integer call() {
    String name = sourceName();
    if (secrets != null && !Files.isDirectory(secrets)) {
      throw new ParameterException(spec.commandLine(), "secrets: no directory " + secrets);
    }
    try (HeliographClient client = server.connectStrongly(author.name())) {
      DefinitionFiles files = DefinitionFiles.read(directory, client, problems, notices());
      return problems.isEmpty() ? apply(plan(name, files, client), client) : fail();
    } finally {
      spec.commandLine().getOut().flush();
    }
  }

  /** Two repositories may use the same directory name, so deletion needs an explicit source. */
  private String sourceName() {
    if (prunes && source == null) {
      throw new ParameterException(spec.commandLine(), "--prune needs --source");
    }
    String name = source != null ? source : directoryName();
    if (!name.matches(DocumentId.NAME)) {
      throw new ParameterException(
          spec.commandLine(), "source: '" + name + "' (expected: letters, digits and -_.)");
    }
    return name;
  }

  private String directoryName() {
    Path path = directory.toAbsolutePath().normalize();
    String name = DocumentId.validName(String.valueOf(path.getFileName()));
    return name.matches(DocumentId.NAME)
        ? name
        : DocumentNames.qualified(DocumentNames.path(path.resolveSibling(""), path));
  }

  private Plan plan(String name, DefinitionFiles files, HeliographClient client) {
    ServerDocuments documents = new ServerDocuments(client);
    // Applying is how lost documents return. Each write names its base version, so it cannot
    // replace a version that the list lacks.
    documents.warnings().forEach(warning -> notices().print("warning: " + warning));
    AppliedVersions applied = new AppliedVersions(name, documents);
    SortedMap<DocumentId, Definition> definitions =
        DocumentNames.assign(files.definitions(), documents, applied, problems);
    Plan plan = new Plan(documents, applied, notices());
    definitions.values().forEach(plan::add);
    new SecretValues(environment.variables(), Optional.ofNullable(secrets))
        .of(definitions.values(), documents, problems)
        .forEach(plan::addSecret);
    plan.addRemovals(definitions.keySet(), prunes);
    plan.findEmptiedFiles(files.withoutRules());
    return plan;
  }

  private int apply(Plan plan, HeliographClient client) {
    PlanCheck check = new PlanCheck(client, isDryRun, problems, notices());
    check.validate(plan.changes());
    Optional<PreviewRetentionResponse> preview =
        problems.isEmpty() ? check.previewRetention(plan.changes()) : Optional.empty();
    if (!problems.isEmpty()) {
      return fail();
    }
    plan.conflicts().forEach(conflict -> notices().print("conflict: " + conflict));
    if (!isDryRun && !isForced && !plan.conflicts().isEmpty()) {
      notices()
          .print("nothing was changed; --dry-run shows the difference, and --force applies it");
      return ExitStatus.FAILED;
    }
    Page page = new TerminalPage(spec.commandLine().getOut(), environment.terminal());
    if (isDryRun) {
      printDifference(plan, page);
    }
    preview.ifPresent(effects -> RetentionTables.preview(effects, page));
    if (!isDryRun) {
      plan.execute(client, line -> page.line(Formats.printable(line)));
    }
    page.line(
        "documents: %d %s, %d unchanged"
            .formatted(
                plan.changes().size(), isDryRun ? "to change" : "changed", plan.unchangedCount()));
    return isDryRun && !plan.isEmpty() ? EXIT_DRIFT : ExitStatus.FOUND;
  }

  private static void printDifference(Plan plan, Page page) {
    for (Change change : plan.changes()) {
      change.summary().forEach(line -> page.line(Formats.printable(line)));
      change.difference().forEach(line -> page.line("  " + Formats.printable(line)));
    }
    plan.newSecrets().forEach(id -> page.line("create " + id));
  }

  private int fail() {
    problems.forEach(notices()::print);
    notices().print("nothing was changed");
    return ExitStatus.FAILED;
  }

  private Notices notices() {
    return new Notices(spec.commandLine().getErr());
  }
}
