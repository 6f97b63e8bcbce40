package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.archive.layout.ArchiveLink;
import io.heliograph.archive.layout.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TimelinesTest {

  private static final UUID FIRST = new UUID(1, 1);
  private static final UUID SECOND = new UUID(2, 2);
  private static final UUID WRITER = new UUID(9, 9);

  private final MemoryObjectStore bucket = new MemoryObjectStore();

  @TempDir Path one;
  @TempDir Path other;

  @Test
  void serversOnOneLog_shareATimeline_andRecordIt() throws IOException {
    Timeline begun = Timelines.enter(bucket, one, FIRST, WRITER, true);

    assertThat(Timelines.enter(bucket, other, FIRST, UUID.randomUUID(), true)).isEqualTo(begun);
    assertThat(Timelines.noted(bucket, other, FIRST)).contains(begun);
    assertThat(Timelines.noted(bucket, other, SECOND)).isEmpty();
  }

  @Test
  void foreignServer_isRejected() throws IOException {
    var _ = Timelines.enter(bucket, one, FIRST, WRITER, true);

    assertThatThrownBy(() -> Timelines.enter(bucket, other, SECOND, WRITER, true))
        .hasMessageContaining("different ingest log");
    assertThatThrownBy(() -> Timelines.requireNone(bucket))
        .hasMessageContaining("heliograph restore");
    assertThat(bucket.keys()).hasSize(1);
  }

  @Test
  void restoredDirectories_shareANewLog_onlyIfTheyHaveTheSameData(@TempDir Path earlier)
      throws IOException {
    var _ = Timelines.enter(bucket, one, FIRST, WRITER, true);
    ArchiveLink latest = new ArchiveLink(bucket.url(), new Timeline(1, FIRST, new UUID(5, 5), 70));
    latest.write(one);
    latest.write(other);
    new ArchiveLink(bucket.url(), new Timeline(1, FIRST, new UUID(6, 6), 70)).write(earlier);

    Timelines.enterNewLog(bucket, one, SECOND, true, true);

    assertThat(Timelines.noted(bucket, one, SECOND))
        .contains(new Timeline(2, SECOND, new UUID(5, 5), 70));
    Timelines.checkOrigin(bucket, other, SECOND);
    assertThatThrownBy(() -> Timelines.checkOrigin(bucket, earlier, SECOND))
        .isInstanceOf(Timelines.OtherOriginException.class);
    Timelines.enterNewLog(bucket, other, SECOND, true, true);
    assertThatThrownBy(() -> Timelines.enterNewLog(bucket, earlier, SECOND, true, true))
        .isInstanceOf(Timelines.OtherOriginException.class);
    assertThat(Timelines.noted(bucket, earlier, SECOND)).isEmpty();
  }

  @Test
  void restoredDirectory_beginsTheNext_once() throws IOException {
    Timeline first = Timelines.enter(bucket, one, FIRST, WRITER, true);
    new ArchiveLink(bucket.url(), new Timeline(1, FIRST, WRITER, 70)).write(other);

    assertThat(Timelines.enter(bucket, other, SECOND, WRITER, true))
        .isEqualTo(new Timeline(2, SECOND, WRITER, 70));

    assertThatThrownBy(() -> Timelines.confirm(bucket, first))
        .hasMessageContaining("different ingest log");
    assertThatThrownBy(() -> Timelines.enter(bucket, one, new UUID(3, 3), WRITER, true))
        .hasMessageContaining("different ingest log");
  }

  @Test
  void restoredDirectory_needsTheOption_unlikeTheWriterOnANewLog() throws IOException {
    Timeline first = Timelines.enter(bucket, one, FIRST, WRITER, false);
    new ArchiveLink(bucket.url(), new Timeline(1, FIRST, new UUID(5, 5), 70)).write(other);

    assertThatThrownBy(() -> Timelines.enter(bucket, other, SECOND, WRITER, false))
        .isInstanceOf(Timelines.TakeOverRequiredException.class);
    assertThatThrownBy(() -> Timelines.enterNewLog(bucket, other, SECOND, true, false))
        .isInstanceOf(Timelines.TakeOverRequiredException.class);
    assertThat(Timelines.isSuperseded(bucket, first)).isFalse();

    Timelines.enterNewLog(bucket, one, SECOND, true, false);
    assertThat(Timelines.isSuperseded(bucket, first)).isTrue();
  }

  @Test
  void directoryThatMovesToAnotherStore_startsAnArchiveThere() throws IOException {
    new ArchiveLink("old:", new Timeline(3, FIRST, WRITER, 70)).write(one);
    assertThat(Timelines.noted(bucket, one, FIRST)).isEmpty();
    Timelines.requireNone(bucket);

    assertThat(Timelines.enter(bucket, one, FIRST, WRITER, false))
        .isEqualTo(new Timeline(1, FIRST, WRITER, 70));
  }

  @Test
  void emptiedArchive_getsItsTimelineBack_unlessAnotherLogWasFirst() throws IOException {
    Timeline first = Timelines.enter(bucket, one, FIRST, WRITER, false);
    bucket.objects.clear();
    assertThat(Timelines.isSuperseded(bucket, first)).isFalse();
    Timelines.confirm(bucket, first);
    assertThat(Timeline.all(bucket)).containsExactly(first);

    bucket.objects.clear();
    var _ = Timelines.enter(bucket, other, SECOND, WRITER, false);
    assertThat(Timelines.isSuperseded(bucket, first)).isTrue();
    assertThatThrownBy(() -> Timelines.confirm(bucket, first))
        .isInstanceOf(Timelines.ForeignArchiveException.class);
  }

  @Test
  void replica_followsItsClusterToANewTopic_whateverItsOrigin() throws IOException {
    var _ = Timelines.enter(bucket, one, FIRST, WRITER, false);
    new ArchiveLink(bucket.url(), new Timeline(1, FIRST, new UUID(6, 6), 0)).write(other);
    Timelines.enterNewLog(bucket, one, SECOND, false, false);

    Timelines.enterNewLog(bucket, other, SECOND, false, false);

    assertThat(Timelines.noted(bucket, other, SECOND)).contains(new Timeline(2, SECOND, WRITER, 0));
  }
}
