package io.heliograph.cli.alert;

import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.PreviewSilenceResponse;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph silence MATCHER... --for DURATION}. */
@Command(
    name = "silence",
    abbreviateSynopsis = true,
    description = "Suppresses the notifications of matching alerts and incidents for some time.")
public final class SilenceCommand extends ServerCommand {
  private final InstantSource clock;

  @Mixin private final Author author = new Author();

  @Parameters(
      paramLabel = "MATCHER",
      description = "such as alertname=DiskFull, host=~'db-.*' or incident_id=ID; all must match")
  private List<String> matchers = new ArrayList<>();

  @Option(
      names = {"--for", "--until"},
      paramLabel = "END",
      description = "a length such as 2h or 30d, or a UTC time")
  private String end = "";

  @Option(
      names = "--start",
      paramLabel = "TIME",
      description = "a UTC time, or a duration from now (default: now)")
  private String start = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "the title of the silence")
  private String reason = "";

  @Option(names = "--team", paramLabel = "NAME", description = "the team that owns the silence")
  private String team = "";

  @Option(names = "--dry-run", description = "only show what the silence would match")
  private boolean isDryRun;

  @Option(names = "--expire", paramLabel = "NAME", description = "end this silence now")
  private String expired = "";

  public SilenceCommand(Environment environment) {
    super(environment);
    this.clock = environment.clock();
  }

  @Override
  public Integer call() {
    if (!expired.isEmpty()) {
      return expire();
    }
    NewSilence silence;
    try {
      silence = NewSilence.of(matchers, start, end, reason, team, clock.instant());
    } catch (IllegalArgumentException e) {
      throw rejection(String.valueOf(e.getMessage()));
    }
    try (HeliographClient client = server.connect(author.name())) {
      PreviewSilenceResponse preview = silence.preview(client);
      if (isDryRun) {
        output.print(List.of(preview), page -> NewSilence.print(preview, page));
        return ExitStatus.found(preview.getTotal() > 0);
      }
      PutDocumentResponse saved = silence.save(client);
      output.print(
          List.of(saved),
          page -> {
            String name = Formats.printable(saved.getInfo().getKey().getName());
            page.line("created " + name + ", " + silence.period());
            NewSilence.print(preview, page);
          });
      return ExitStatus.FOUND;
    }
  }

  private int expire() {
    if (!matchers.isEmpty() || isDryRun) {
      throw rejection("--expire takes no matcher or --dry-run");
    }
    DocumentKey key = NewSilence.key(expired);
    try (HeliographClient client = server.connectStrongly(author.name())) {
      long version =
          client
              .documentService()
              .getDocument(GetDocumentRequest.newBuilder().setKey(key).build())
              .getInfo()
              .getVersion();
      var deleted =
          client
              .documentService()
              .deleteDocument(
                  DeleteDocumentRequest.newBuilder().setKey(key).setBaseVersion(version).build());
      output.print(List.of(deleted), page -> page.line("ended " + Formats.printable(expired)));
      return ExitStatus.FOUND;
    }
  }
}
