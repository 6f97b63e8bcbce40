package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorGrouping;
import io.heliograph.api.v1.ErrorOccurrence;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.GetErrorGroupingResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.MergeErrorGroupsRequest;
import io.heliograph.api.v1.MergeErrorGroupsResponse;
import io.heliograph.api.v1.UnmergeErrorGroupsRequest;
import io.heliograph.api.v1.UnmergeErrorGroupsResponse;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.api.v1.UpdateErrorGroupResponse;
import io.heliograph.api.v1.UpdateErrorGroupingRequest;
import io.heliograph.api.v1.UpdateErrorGroupingResponse;
import io.heliograph.api.v1.UpdateErrorNotificationsRequest;
import io.heliograph.api.v1.UpdateErrorNotificationsResponse;
import io.heliograph.cli.option.ExitStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ErrorsCommandTest {

  private static final ErrorGroup GROUP =
      ErrorGroup.newBuilder()
          .setId("a1")
          .setType("shop.Declined")
          .setMessage("no funds")
          .setCount(9)
          .addAllTrend(List.of(0L, 1L, 8L))
          .setLastSeenUnixNano(1_700_049_600_000_000_000L)
          .addVersions(ErrorVersion.newBuilder().setService("ledger").setVersion("4.2"))
          .setState(ErrorGroupState.newBuilder().setStatus(ErrorStatus.ERROR_STATUS_OPEN))
          .setNewSince(Deploy.newBuilder().setVersion("4.2"))
          .build();

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  @Test
  void groups_areListedSinceADeploy() throws InterruptedException {
    console.api.answer(
        ErrorServiceGrpc.getListErrorGroupsMethod(),
        ListErrorGroupsResponse.newBuilder().addGroups(GROUP).setTotal(2).build());

    assertThat(console.run("errors", "--deploy", "4.2", "--status", "open", "--status", "ignored"))
        .isZero();

    ListErrorGroupsRequest request = (ListErrorGroupsRequest) console.api.takeRequest();
    assertThat(request.getSinceDeploy()).isTrue();
    assertThat(request.getVersion()).isEqualTo("4.2");
    assertThat(request.getStatusList())
        .containsExactly(ErrorStatus.ERROR_STATUS_OPEN, ErrorStatus.ERROR_STATUS_IGNORED);
    assertThat(console.outLines())
        .containsExactly(
            "ID  COUNT  TREND  LAST SEEN, UTC       STATUS         SERVICES  ERROR",
            "a1      9   ▁█    2023-11-15 12:00:00  new since 4.2  ledger    shop.Declined: no funds");
    assertThat(console.err()).contains("showing 1 of 2 error groups");
  }

  @Test
  void group_isShownWithItsStackTraceAndExamples() {
    console.api.answer(
        ErrorServiceGrpc.getGetErrorGroupMethod(),
        GetErrorGroupResponse.newBuilder()
            .setGroup(GROUP)
            .setStackTrace("shop.Declined: no funds\n\tat shop.Ledger.post(Ledger.java:7)")
            .addExamples(
                ErrorOccurrence.newBuilder().setTraceId("7f").setInSpan(true).setInLog(true))
            .build());

    assertThat(console.run("errors", "a1")).isZero();

    assertThat(console.outLines())
        .contains("    shop.Ledger.post  Ledger.java:7")
        .anyMatch(line -> line.matches(".* 7f +span and log"));
  }

  @Test
  void groups_areMergedShownWithTheirMembersAndUnmerged() throws InterruptedException {
    console.api.answer(
        ErrorServiceGrpc.getMergeErrorGroupsMethod(),
        MergeErrorGroupsResponse.getDefaultInstance());
    console.api.answer(
        ErrorServiceGrpc.getUnmergeErrorGroupsMethod(),
        UnmergeErrorGroupsResponse.getDefaultInstance());
    console.api.answer(
        ErrorServiceGrpc.getGetErrorGroupMethod(),
        GetErrorGroupResponse.newBuilder()
            .setGroup(GROUP.toBuilder().addMemberIds("a1").addMemberIds("b2"))
            .addMembers(GROUP)
            .addMembers(ErrorGroup.newBuilder().setId("b2").setState(GROUP.getState()))
            .build());

    assertThat(console.run("errors", "a1", "--merge", "b2,c3")).isZero();
    assertThat(console.run("errors", "--unmerge", "c3")).isZero();
    assertThat(console.run("errors", "a1")).isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(
            MergeErrorGroupsRequest.newBuilder()
                .setId("a1")
                .addMemberIds("b2")
                .addMemberIds("c3")
                .build());
    assertThat(console.api.takeRequest())
        .isEqualTo(UnmergeErrorGroupsRequest.newBuilder().addMemberIds("c3").build());
    assertThat(console.outLines())
        .anyMatch(line -> line.endsWith("(2 merged) shop.Declined: no funds"))
        .anyMatch(line -> line.matches("b2 +0 +open *"));
    assertThat(console.run("errors", "--merge", "b2")).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.run("errors", "a1", "--merge", "b2", "--set", "open"))
        .isEqualTo(ExitStatus.WRONG_USAGE);
  }

  @Test
  void packages_areSetClearedAndListed() throws InterruptedException {
    ErrorGrouping grouping =
        ErrorGrouping.newBuilder()
            .addAllApplicationPackages(List.of("com.shop", "@shop/api"))
            .build();
    console.api.answer(
        ErrorServiceGrpc.getUpdateErrorGroupingMethod(),
        UpdateErrorGroupingResponse.getDefaultInstance());
    console.api.answer(
        ErrorServiceGrpc.getGetErrorGroupingMethod(),
        GetErrorGroupingResponse.newBuilder().setGrouping(grouping).build());

    assertThat(console.run("errors", "--set-packages", "com.shop,@shop/api")).isZero();
    assertThat(console.run("errors", "--set-packages", "")).isZero();
    assertThat(console.run("errors", "--packages")).isZero();

    UpdateErrorGroupingRequest.Builder request = UpdateErrorGroupingRequest.newBuilder();
    assertThat(console.api.takeRequest()).isEqualTo(request.setGrouping(grouping).build());
    assertThat(console.api.takeRequest())
        .isEqualTo(request.setGrouping(ErrorGrouping.getDefaultInstance()).build());
    assertThat(console.outLines()).endsWith("com.shop", "@shop/api");
  }

  @Test
  void statusAndNotifications_areChanged() throws InterruptedException {
    console.api.answer(
        ErrorServiceGrpc.getUpdateErrorGroupMethod(),
        UpdateErrorGroupResponse.getDefaultInstance());
    console.api.answer(
        ErrorServiceGrpc.getUpdateErrorNotificationsMethod(),
        UpdateErrorNotificationsResponse.getDefaultInstance());

    assertThat(console.run("errors", "a1", "--set", "resolved-in-next-version")).isZero();
    assertThat(console.run("errors", "--notify", "new")).isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(
            UpdateErrorGroupRequest.newBuilder()
                .setId("a1")
                .setStatus(ErrorStatus.ERROR_STATUS_RESOLVED)
                .setInNextVersion(true)
                .build());
    UpdateErrorNotificationsRequest.Builder expected = UpdateErrorNotificationsRequest.newBuilder();
    expected.getNotificationsBuilder().setOnNew(true).setOnRegression(false);
    assertThat(console.api.takeRequest()).isEqualTo(expected.build());
    assertThat(console.run("errors", "--set", "ignored")).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.run("errors", "a1", "--notify", "all")).isEqualTo(ExitStatus.WRONG_USAGE);
  }
}
