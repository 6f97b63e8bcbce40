package io.heliograph.cli;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.DownloadProfileRequest;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.ListProfileTypesRequest;
import io.heliograph.api.v1.ListProfileTypesResponse;
import io.heliograph.api.v1.ProfileSelection;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.ProfileRequests;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ProfileView;
import io.heliograph.client.HeliographClient;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph profile [SERVICE]}. */
@Command(
    name = "profile",
    abbreviateSynopsis = true,
    description = "Shows the functions that a service spends its time in (default: last 1h).")
final class ProfileCommand extends ServerCommand {
  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "SERVICE",
      description = "without it, lists the services and their types")
  private String service = "";

  @Option(names = "--type", paramLabel = "NAME", description = "such as alloc_space (default: cpu)")
  private String type = "";

  @Option(names = "--unit", paramLabel = "NAME", description = "for a type that has several units")
  private String unit = "";

  @Option(
      names = "--where",
      paramLabel = "CONDITION",
      description = "KEY=VALUE or KEY=~REGEX on an attribute; repeatable")
  private List<String> where = new ArrayList<>();

  @Option(
      names = "--spans",
      paramLabel = "FILTER",
      description = "only in these spans: a name, or TraceQL")
  private String spans = "";

  @Option(
      names = "--versus",
      paramLabel = "CONDITION",
      description = "compare with these samples, such as service.version=1.0")
  private List<String> versus = new ArrayList<>();

  @Option(
      names = "--against",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "compare with the range this much earlier")
  private Duration against = Duration.ZERO;

  @Option(names = "--slow", description = "compare the slowest tenth of the spans with normal ones")
  private boolean isSlow;

  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "only functions with this in their names")
  private String search = "";

  @Option(names = "--function", paramLabel = "NAME", description = "show its callers and callees")
  private String function = "";

  @Option(
      names = "--pprof",
      paramLabel = "FILE",
      description = "write the selected samples to a pprof file")
  private @Nullable Path file;

  @Option(names = "--types", hidden = true, description = "list the types of SERVICE")
  private boolean listsTypes;

  ProfileCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    GetProfileRequest request = request();
    try (HeliographClient client = server.connect()) {
      if (service.isEmpty() || listsTypes) {
        return list(client, request.getSelection().getRange());
      }
      return file == null ? show(client, request) : download(client, request.getSelection(), file);
    }
  }

  private GetProfileRequest request() {
    if (file != null && (service.isEmpty() || !versus.isEmpty() || against.isPositive())) {
      throw rejection(
          "--pprof needs a service, and cannot write a comparison; use pprof's -diff_base with two files");
    }
    ProfileSelection.Builder selection =
        ProfileSelection.newBuilder()
            .setService(service)
            .setType(type)
            .setUnit(unit)
            .setSpans(spans)
            .setRange(range.boundedRange(DEFAULT_RANGE));
    try {
      return ProfileRequests.of(selection, where, versus, against, isSlow)
          .setSearch(search)
          .setFunction(function)
          .setNodeLimit(function.isEmpty() && !output.isJson() ? 1 : ProfileView.NODES_MAX)
          .setFunctionLimit(Math.min(limit.given(), ProfileView.FUNCTIONS_MAX))
          .build();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private int list(HeliographClient client, TimeRange times) {
    ListProfileTypesResponse response =
        client
            .profileService()
            .listProfileTypes(
                ListProfileTypesRequest.newBuilder().setRange(times).setService(service).build());
    output.print(response.getServicesList(), page -> ProfileView.types(response, page));
    return output.found(response.getServicesCount(), "no profiles in the time range");
  }

  private int show(HeliographClient client, GetProfileRequest request) {
    GetProfileResponse response = client.profileService().getProfile(request);
    output.print(List.of(response), page -> ProfileView.print(response, page));
    // The URL has no parameter for a filter or a speed, and must not stand for other samples.
    if (where.isEmpty() && !isSlow) {
      ProfileSelection selection = request.getSelection();
      output.link(
          "as a pprof file",
          Link.to("api", "heliograph", "v1", "pprof")
              .with("service", service)
              .with("type", type)
              .with("unit", unit)
              .with("spans", selection.getSpans())
              .with("start", Long.toString(selection.getRange().getStartUnixNano()))
              .with("end", Long.toString(selection.getRange().getEndUnixNano())));
    }
    return ExitStatus.found(response.getFunctionCount() > 0);
  }

  private int download(HeliographClient client, ProfileSelection selection, Path target) {
    ByteString pprof =
        client
            .profileService()
            .downloadProfile(DownloadProfileRequest.newBuilder().setSelection(selection).build())
            .getPprof();
    // Unlike those of Files, this stream's exceptions state the reason in words.
    try (OutputStream out = new FileOutputStream(target.toFile())) {
      pprof.writeTo(out);
      return ExitStatus.FOUND;
    } catch (IOException e) {
      command
          .commandLine()
          .getErr()
          .println("cannot write the profile: " + e.getMessage() + "; choose another file");
      return ExitStatus.FAILED;
    }
  }
}
