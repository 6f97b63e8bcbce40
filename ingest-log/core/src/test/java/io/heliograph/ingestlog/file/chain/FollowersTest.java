package io.heliograph.ingestlog.file.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.chain.Followers.Follower;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FollowersTest {

  private final Followers followers = new Followers();
  private final Follower documents = followers.add(Set.of(FrameKind.DOCUMENT, FrameKind.TIME));
  private final Follower traces = followers.add(Set.of(FrameKind.TRACES));
  private final Follower metrics = followers.add(Set.of(FrameKind.TRACES, FrameKind.METRICS));

  @Test
  void exports_wakeOnlyReadersOfTheirSignal() {
    followers.notifyDurable(1, Set.of(FrameKind.TRACES));
    followers.notifyDurable(3, Set.of(FrameKind.METRICS, FrameKind.LOGS));
    followers.notifyDurable(4, Set.of(FrameKind.LOGS));

    assertThat(documents.end().offset()).isZero();
    assertThat(traces.end().offset()).isEqualTo(1);
    assertThat(metrics.end().offset()).isEqualTo(3);
  }

  @Test
  void otherFrames_wakeAll() {
    followers.notifyDurable(2, Set.of(FrameKind.LOGS, FrameKind.TIME));

    assertThat(Set.of(documents, traces, metrics)).allMatch(each -> each.end().offset() == 2);
  }

  @Test
  void reader_thatIsClosed_isUnregistered() {
    assertThat(followers.count(FrameKind.TRACES)).isEqualTo(2);
    followers.remove(traces);
    assertThat(followers.count(FrameKind.TRACES)).isEqualTo(1);
  }
}
