package io.heliograph.query;

import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.IngestEvent;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.TestReceiverResponse;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.admin.IngestFeed;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.query.alert.AlertTester;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.SecretCipher;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A server whose progress the test controls. Thread-safe. */
public final class TestServerView implements ReadWatermark, IngestFeed {

  public final TestDetection detection = new TestDetection();
  public volatile InstantSource clock = InstantSource.system();
  public volatile boolean isCaughtUp = true;
  public volatile boolean isDeleting;
  public volatile Duration deletionTimeout = Duration.ZERO;
  public volatile List<String> caughtUpStores = List.of();
  public volatile CountDownLatch logResponseLatch = new CountDownLatch(0);
  public final Semaphore strongReads = new Semaphore(0);
  public volatile Map<String, String> behind = Map.of();
  public final BlockingQueue<IngestEvent> events = new LinkedBlockingQueue<>();
  public volatile int recentWanted;
  public volatile ListLimitsResponse limits = ListLimitsResponse.getDefaultInstance();
  public volatile ServerStatus status =
      tenant -> GetStatusResponse.newBuilder().setVersion("test of " + tenant).build();
  public final CountDownLatch subscriptionClosed = new CountDownLatch(1);

  QueryService.ServerView view(DocumentChanges documents, RowDeletions deletions) {
    return new QueryService.ServerView(
        this,
        this,
        new CurrentStatus(),
        documents,
        new LengthCipher(),
        deletions,
        new NoTrials(),
        detection,
        new NoAccounts(),
        QueryService.Access.NONE,
        () -> clock.instant());
  }

  /** Follows the changes of {@link #status}. */
  private final class CurrentStatus implements ServerStatus {
    @Override
    public GetStatusResponse of(String tenant) {
      return status.of(tenant);
    }

    @Override
    public ListLimitsResponse limits(String tenant) {
      return limits;
    }

    @Override
    public boolean hasObjectStore() {
      return status.hasObjectStore();
    }

    @Override
    public Optional<String> backUp() {
      return status.backUp();
    }
  }

  /** Stores only the length of a secret. */
  private static final class LengthCipher implements SecretCipher {

    @Override
    public String encrypt(String tenant, String name, String value) {
      return "{\"sealed\": \"" + value.length() + "\"}";
    }

    @Override
    public boolean hasValue(String tenant, String name, String value) {
      return false;
    }
  }

  /** A server without rules and receivers. */
  private static final class NoTrials implements AlertTester {

    @Override
    public PreviewRuleResponse preview(Call call, AlertRule rule, TimeRange range) {
      return PreviewRuleResponse.getDefaultInstance();
    }

    @Override
    public String check(String kind, String json) {
      return json;
    }

    @Override
    public void checkUsable(String tenant, DocumentKey key, String json) {}

    @Override
    public TestReceiverResponse test(String tenant, AlertReceiver receiver) {
      return TestReceiverResponse.newBuilder().setAnswer(receiver.getUrl()).build();
    }
  }

  @Override
  public LogEnds acknowledged() {
    return end(7);
  }

  private static LogEnds end(long offset) {
    return new LogEnds(List.of(new LogPosition(0, offset)));
  }

  @Override
  public List<StoreProgress> stores() {
    return List.of(new StoreProgress("traces", end(6), end(5)));
  }

  @Override
  public ReadWatermark of(String store) {
    return caughtUpStores.contains(store) ? new TestServerView() : this;
  }

  @Override
  public Map<String, String> behind() {
    return behind;
  }

  @Override
  public boolean awaitApplied(Duration timeout) throws InterruptedException {
    strongReads.release();
    logResponseLatch.await();
    return isCaughtUp;
  }

  @Override
  public boolean awaitApplied(LogEnds ends, Duration timeout) {
    return isCaughtUp;
  }

  @Override
  public boolean awaitDeletions(String tenant, Duration timeout) {
    deletionTimeout = timeout;
    return !isDeleting;
  }

  @Override
  public boolean flush(Duration timeout) {
    return isCaughtUp;
  }

  @Override
  public Subscription subscribe(String tenant, int recent) {
    recentWanted = recent;
    return new Subscription() {
      @Override
      public List<IngestEvent> next(Duration timeout) throws InterruptedException {
        List<IngestEvent> taken = new ArrayList<>();
        IngestEvent first = events.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (first != null) {
          taken.add(first);
        }
        return taken;
      }

      @Override
      public void close() {
        subscriptionClosed.countDown();
      }
    };
  }
}
