package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InboxTest {

  private static final OffsetMapping NUMBERING = new OffsetMapping(0, 0, 0);
  private static final long LONG = FakeKafka.TIMEOUT.toNanos();

  /** Has room for two frames. */
  private final Inbox inbox = new Inbox(Set.of(FrameKind.LOGS), 200, 10);

  private static Fetched frame(long offset, Signal signal) {
    IngestFrame frame = new IngestFrame(signal, "t", 0, 1, new byte[0], 0, 0);
    return new Fetched(offset, 0, 100, new TopicRecord.Frame(NUMBERING, frame, false, 0));
  }

  private Fetched add(long offset) {
    Fetched record = frame(offset, Signal.LOGS);
    inbox.add(record);
    return record;
  }

  /** Takes offset 10, and runs the change once the reader waits. */
  private Inbox.Next takeDuring(long knownEnd, Runnable change) throws Exception {
    FutureTask<Inbox.Next> taken = new FutureTask<>(() -> inbox.take(10, knownEnd, 2 * LONG));
    Thread reader = Thread.ofPlatform().daemon().start(taken);
    FakeKafka.eventually(() -> taken.isDone() || reader.getState() == Thread.State.TIMED_WAITING);
    assertThat(taken).isNotDone();
    change.run();
    return taken.get(LONG, TimeUnit.NANOSECONDS);
  }

  @Test
  void fullInbox_dropsItsOldestRecords_andSaysWhichWereMissed() throws InterruptedException {
    add(10);
    Fetched second = add(11);
    Fetched third = add(12);

    assertThat(inbox.take(10, 13, 0)).isEqualTo(new Inbox.Missed(11));
    assertThat(inbox.take(11, 13, 0)).isEqualTo(new Inbox.Found(second));
    add(13);
    assertThat(inbox.take(12, 14, 0)).isEqualTo(new Inbox.Found(third));
    assertThat(inbox.take(15, 15, 0)).isEqualTo(new Inbox.Nothing(15));
  }

  @Test
  void records_beforeASkip_areMissed_andTakeNoRoom() throws Exception {
    assertThat(takeDuring(10, () -> inbox.skipTo(15))).isEqualTo(new Inbox.Missed(15));
    add(15);
    inbox.skipTo(20);
    Fetched first = add(20);
    add(21);

    assertThat(inbox.take(20, 22, 0)).isEqualTo(new Inbox.Found(first));
  }

  @Test
  void wait_endsWithARecordForTheReader() throws Exception {
    Fetched record = frame(10, Signal.LOGS);

    assertThat(takeDuring(10, () -> inbox.add(record))).isEqualTo(new Inbox.Found(record));
  }

  @Test
  void wait_endsAtTheKnownEnd() throws Exception {
    assertThat(takeDuring(11, () -> inbox.add(frame(10, Signal.TRACES))))
        .isEqualTo(new Inbox.Nothing(11));
  }

  @Test
  void wait_endsAtTheMarkOfAStrongRead() throws Exception {
    Fetched mark = new Fetched(10, 0, 100, new TopicRecord.Mark(NUMBERING));

    assertThat(takeDuring(10, () -> inbox.add(mark))).isEqualTo(new Inbox.Nothing(11));
  }

  @Test
  void wait_endsOnceForEachWakeUp() throws Exception {
    assertThat(takeDuring(10, inbox::wakeUp)).isEqualTo(new Inbox.Nothing(10));
    assertThat(inbox.takeWakeUp()).isFalse();
  }
}
