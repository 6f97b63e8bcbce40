package io.heliograph.cli;

import io.heliograph.api.v1.ErrorGrouping;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.GetErrorGroupingRequest;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.MergeErrorGroupsRequest;
import io.heliograph.api.v1.MergeErrorGroupsResponse;
import io.heliograph.api.v1.UnmergeErrorGroupsRequest;
import io.heliograph.api.v1.UnmergeErrorGroupsResponse;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.api.v1.UpdateErrorGroupResponse;
import io.heliograph.api.v1.UpdateErrorGroupingRequest;
import io.heliograph.api.v1.UpdateErrorNotificationsRequest;
import io.heliograph.api.v1.UpdateErrorNotificationsResponse;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ErrorGroupView;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph errors [ID]}. */
@Command(
    name = "errors",
    abbreviateSynopsis = true,
    description = "Lists the error groups of the last 24 hours, or shows or changes one.")
final class ErrorsCommand extends ServerCommand {

  /** The values of {@code --status}. */
  enum GroupStatus {
    OPEN,
    REGRESSED,
    RESOLVED,
    IGNORED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The values of {@code --set}. */
  enum Change {
    OPEN(ErrorStatus.ERROR_STATUS_OPEN),
    RESOLVED(ErrorStatus.ERROR_STATUS_RESOLVED),
    RESOLVED_IN_NEXT_VERSION(ErrorStatus.ERROR_STATUS_RESOLVED),
    IGNORED(ErrorStatus.ERROR_STATUS_IGNORED);

    private final ErrorStatus status;

    Change(ErrorStatus status) {
      this.status = status;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The values of {@code --notify}. */
  enum Events {
    NEW,
    REGRESSION,
    ALL,
    NONE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Mixin private final Author author = new Author();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ID",
      description = "show this group in detail")
  private String id = "";

  @Option(names = "--service", paramLabel = "NAME", description = "only exceptions of this service")
  private String service = "";

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      description = "only this deployment environment")
  private String deploymentEnvironment = "";

  @Option(
      names = "--text",
      paramLabel = "TEXT",
      description = "only groups with this type, message or frame")
  private String text = "";

  @Option(
      names = "--status",
      paramLabel = "STATUS",
      description = "only open, regressed, resolved or ignored groups")
  private List<GroupStatus> statuses = new ArrayList<>();

  @Option(
      names = "--since-deploy",
      description = "only groups that are new since the latest deploy")
  private boolean isSinceDeploy;

  @Option(
      names = "--deploy",
      paramLabel = "VERSION",
      description = "only groups new since this deploy, or 'latest'")
  private String version = "";

  @Option(names = "--new", description = "only groups first seen in the time range")
  private boolean isOnlyNew;

  @Option(
      names = "--set",
      paramLabel = "STATUS",
      description =
          "change the group's status: open, resolved, resolved-in-next-version or ignored")
  private @Nullable Change change;

  @Option(
      names = "--merge",
      paramLabel = "ID",
      split = ",",
      description = "merge these groups into the group")
  private List<String> merged = new ArrayList<>();

  @Option(
      names = "--unmerge",
      paramLabel = "ID",
      split = ",",
      description = "remove these members from their merged groups")
  private List<String> unmerged = new ArrayList<>();

  @Option(names = "--packages", description = "list the application's own packages")
  private boolean showsPackages;

  @Option(
      names = "--set-packages",
      paramLabel = "NAMES",
      description = "replace the application's own packages, separated by commas; '' for none")
  private @Nullable String packages;

  @Option(
      names = "--notify",
      paramLabel = "EVENTS",
      description = "notify receivers of: new, regression, all or none")
  private @Nullable Events events;

  ErrorsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    require(change == null || !id.isEmpty(), "--set requires a group ID");
    require(
        merged.isEmpty() || !id.isEmpty(), "--merge requires the ID of the group to merge into");
    require(
        unmerged.isEmpty() || id.isEmpty(),
        "--unmerge takes the members' IDs; omit the group's ID");
    require(events == null || id.isEmpty(), "--notify applies to all groups; omit the ID");
    boolean isGrouping = showsPackages || packages != null;
    require(!isGrouping || id.isEmpty(), "the packages apply to all groups; omit the ID");
    List<Boolean> actions =
        List.of(change != null, !merged.isEmpty(), !unmerged.isEmpty(), events != null, isGrouping);
    require(
        Collections.frequency(actions, true) <= 1,
        "give only one of --set, --merge, --unmerge, --notify and --packages or --set-packages");
    try (HeliographClient client = server.connect(author.name())) {
      if (events != null) {
        return setNotifications(client, events);
      }
      if (isGrouping) {
        return grouping(client);
      }
      if (!merged.isEmpty()) {
        return merge(client);
      }
      if (!unmerged.isEmpty()) {
        return unmerge(client);
      }
      if (id.isEmpty()) {
        return list(client);
      }
      return change == null ? show(client) : update(client, change);
    }
  }

  private void require(boolean isValid, String message) {
    if (!isValid) {
      throw rejection(message);
    }
  }

  private int list(HeliographClient client) {
    ListErrorGroupsRequest request =
        ListErrorGroupsRequest.newBuilder()
            .setRange(range.range())
            .setService(service)
            .setEnvironment(deploymentEnvironment)
            .setText(text)
            .addAllStatus(statuses.stream().map(it -> ErrorGroupView.status(it.name())).toList())
            .setSinceDeploy(isSinceDeploy || !version.isEmpty())
            .setVersion(version.equals("latest") ? "" : version)
            .setOnlyNew(isOnlyNew)
            .setSteps(ErrorGroupView.TREND_STEPS)
            .setLimit(limit.forRanking(ErrorGroupView.LIMIT_MAX))
            .setChangesFirst(!output.isJson())
            .build();
    ListErrorGroupsResponse found = client.errorService().listErrorGroups(request);
    output.printList(
        found.getGroupsList(), found.getTotal(), page -> ErrorGroupView.list(found, page));
    return output.found(
        found.getGroupsCount(), ErrorGroupView.nothing(found, request.getSinceDeploy()));
  }

  private int show(HeliographClient client) {
    GetErrorGroupResponse found =
        client
            .errorService()
            .getErrorGroup(
                GetErrorGroupRequest.newBuilder()
                    .setId(id)
                    .setRange(range.range())
                    .setService(service)
                    .setEnvironment(deploymentEnvironment)
                    .setSteps(ErrorGroupView.TREND_STEPS)
                    .build());
    output.print(List.of(found), page -> ErrorGroupView.print(found, page));
    output.link(Link.to("errors", found.getGroup().getId()).during(found.getRange()));
    return ExitStatus.FOUND;
  }

  private int update(HeliographClient client, Change chosen) {
    UpdateErrorGroupResponse updated =
        client
            .errorService()
            .updateErrorGroup(
                UpdateErrorGroupRequest.newBuilder()
                    .setId(id)
                    .setStatus(chosen.status)
                    .setInNextVersion(chosen == Change.RESOLVED_IN_NEXT_VERSION)
                    .build());
    output.print(
        List.of(updated),
        page -> page.line("the group is " + ErrorGroupView.name(updated.getState().getStatus())));
    return ExitStatus.FOUND;
  }

  private int merge(HeliographClient client) {
    MergeErrorGroupsResponse group =
        client
            .errorService()
            .mergeErrorGroups(
                MergeErrorGroupsRequest.newBuilder().setId(id).addAllMemberIds(merged).build());
    output.print(
        List.of(group),
        page ->
            page.line(
                "the group %s has %d members"
                    .formatted(Formats.printable(group.getId()), group.getMemberIdsCount())));
    return ExitStatus.FOUND;
  }

  private int unmerge(HeliographClient client) {
    UnmergeErrorGroupsResponse response =
        client
            .errorService()
            .unmergeErrorGroups(
                UnmergeErrorGroupsRequest.newBuilder().addAllMemberIds(unmerged).build());
    output.print(List.of(response), page -> page.line("unmerged " + String.join(", ", unmerged)));
    return ExitStatus.FOUND;
  }

  private int grouping(HeliographClient client) {
    ErrorGrouping grouping =
        packages == null
            ? client
                .errorService()
                .getErrorGrouping(GetErrorGroupingRequest.getDefaultInstance())
                .getGrouping()
            : client.errorService().updateErrorGrouping(groupingRequest(packages)).getGrouping();
    output.print(List.of(grouping), page -> ErrorGroupView.print(grouping, page));
    return ExitStatus.FOUND;
  }

  private static UpdateErrorGroupingRequest groupingRequest(String packages) {
    List<String> names = Stream.of(packages.split(",")).filter(name -> !name.isBlank()).toList();
    return UpdateErrorGroupingRequest.newBuilder()
        .setGrouping(ErrorGrouping.newBuilder().addAllApplicationPackages(names))
        .build();
  }

  private int setNotifications(HeliographClient client, Events chosen) {
    UpdateErrorNotificationsResponse updated =
        client
            .errorService()
            .updateErrorNotifications(
                UpdateErrorNotificationsRequest.newBuilder()
                    .setNotifications(
                        ErrorNotifications.newBuilder()
                            .setOnNew(chosen == Events.NEW || chosen == Events.ALL)
                            .setOnRegression(chosen == Events.REGRESSION || chosen == Events.ALL))
                    .build());
    ErrorNotifications settings = updated.getNotifications();
    output.print(
        List.of(updated),
        page ->
            page.line(
                "notifications for new groups: %s; for regressions: %s"
                    .formatted(
                        settings.getOnNew() ? "on" : "off",
                        settings.getOnRegression() ? "on" : "off")));
    return ExitStatus.FOUND;
  }
}
