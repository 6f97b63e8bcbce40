package io.heliograph.query.call;

import com.google.protobuf.MessageLite;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;

/**
 * Runs calls. Each waits for its turn on a virtual thread, and then computes on one of the {@link
 * QueryThreads}. Thread-safe.
 */
public final class CallRunner implements AutoCloseable {

  /** Calls in line; more than a page of panels asks for at once. */
  private static final int WAITING_MAX = 200;

  private static final int SUBSCRIPTIONS_MAX = 400;
  private static final int STORE_WAITS_MAX = 400;

  /** Of an answer in one message: objects, and bytes or JSON that are made of them. */
  private static final long MEMORY_PER_BYTE = 3;

  /** The time within which a call notices that its client has gone. */
  private static final Duration END_PATIENCE = Duration.ofSeconds(3);

  private final Watermark watermark;
  private final Patience patience;
  private final Budgets budgets;
  private final QueryThreads workers;
  private final EndedCall.Listener listener;
  private final QueryRates rates;
  private final Turns turns;
  private final Turns subscriptions;
  private final Turns storeWaits;
  private final ThreadFactory threads = Thread.ofVirtual().name("call-", 0).factory();

  /**
   * How long calls wait.
   *
   * @param stores to catch up, for a strong read
   * @param turn to come
   */
  public record Patience(Duration stores, Duration turn) {}

  /**
   * @param budgets of calls that take turns
   * @param listener is told of those
   * @param rates admit and count those
   */
  public CallRunner(
      Watermark watermark,
      Patience patience,
      Budgets budgets,
      QueryThreads workers,
      EndedCall.Listener listener,
      QueryRates rates) {
    this.rates = rates;
    this.watermark = watermark;
    this.patience = patience;
    this.budgets = budgets;
    this.workers = workers;
    this.listener = listener;
    this.turns = new Turns("queries", workers.callsAtOnce(), WAITING_MAX, budgets.memory());
    this.subscriptions = new Turns("subscriptions", SUBSCRIPTIONS_MAX, 0, budgets.memory());
    this.storeWaits = new Turns("reads that wait", STORE_WAITS_MAX, 0, budgets.memory());
  }

  /** A call that answers with one message. */
  @FunctionalInterface
  public interface UnaryBody<T> {
    T answer(Call call) throws InterruptedException;
  }

  /** A call that answers with a stream. */
  @FunctionalInterface
  public interface StreamBody<T> {
    void answer(Call call, AnswerStream<T> answers) throws InterruptedException;
  }

  /** A call that answers for as long as its client listens. */
  @FunctionalInterface
  public interface SubscriptionBody<T> {
    void answer(String tenant, AnswerStream<T> answers) throws InterruptedException;
  }

  /** A call that costs next to nothing. */
  @FunctionalInterface
  public interface LightBody<T> {
    T answer(String tenant);
  }

  /**
   * The load of the calls that take turns; calls that wait for the stores first count as waiting.
   */
  public QueryLoad load() {
    QueryLoad inTurn = turns.load();
    QueryLoad before = storeWaits.load();
    return new QueryLoad(
        inTurn.running(), inTurn.waiting() + before.running(), inTurn.refused() + before.refused());
  }

  /** Returns when calls whose clients are gone have ended, so that stores can be closed. */
  @Override
  public void close() {
    try {
      subscriptions.awaitIdle(END_PATIENCE);
      storeWaits.awaitIdle(END_PATIENCE);
      turns.awaitIdle(END_PATIENCE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    workers.close();
  }

  private interface Work<T> {
    void run(CallContext context, AnswerStream<T> answers) throws InterruptedException;
  }

  /**
   * Answers a query once {@code precondition} holds, which is waited for as long as a strong read.
   */
  public <T> void unary(StreamObserver<T> observer, Precondition precondition, UnaryBody<T> body) {
    stream(
        observer,
        precondition,
        (call, answers) -> {
          T answer = body.answer(call);
          if (answer instanceof MessageLite message) {
            call.budget().reserve(MEMORY_PER_BYTE * message.getSerializedSize());
          }
          answers.send(answer);
        });
  }

  /** Runs {@code body}, which waits for its turn first. */
  public <T> void stream(StreamObserver<T> observer, StreamBody<T> body) {
    stream(observer, Precondition.NONE, body);
  }

  /** The same once {@code precondition} holds, which is waited for as long as a strong read. */
  public <T> void stream(
      StreamObserver<T> observer, Precondition precondition, StreamBody<T> body) {
    start(
        observer,
        (context, answers) -> {
          try {
            rates.admit(context.tenant());
            inTurn(context, answers, precondition, body);
          } catch (Refusal e) {
            rates.refused(context.tenant());
            throw e;
          }
        });
  }

  /**
   * Runs {@code body} at once and for as long as the client listens; it must mostly wait. There may
   * be a bounded number of them.
   */
  public <T> void subscription(StreamObserver<T> observer, SubscriptionBody<T> body) {
    subscription(observer, Precondition.NONE, body);
  }

  /** The same once {@code precondition} holds, which is waited for as long as a strong read. */
  public <T> void subscription(
      StreamObserver<T> observer, Precondition precondition, SubscriptionBody<T> body) {
    ServiceRequestContext request = ServiceRequestContext.currentOrNull();
    if (request != null) {
      request.clearRequestTimeout();
    }
    start(
        observer,
        (context, answers) -> {
          try (Turns.Turn turn = take(subscriptions, context, answers, Duration.ZERO)) {
            precondition.await(context.tenant(), watermark, patience.stores());
            body.answer(context.tenant(), answers);
          }
        });
  }

  /**
   * Runs {@code body} without waiting for a turn, so that it is answered whatever else is asked.
   */
  public <T> void light(StreamObserver<T> observer, LightBody<T> body) {
    start(
        observer,
        (context, answers) -> {
          awaitStores(context);
          answers.send(body.answer(context.tenant()));
        });
  }

  private <T> void start(StreamObserver<T> observer, Work<T> work) {
    AnswerStream<T> answers = new AnswerStream<>((ServerCallStreamObserver<T>) observer);
    CallContext context = CallContext.current();
    Runnable call = () -> answers.end(failure(() -> work.run(context, answers)));
    threads.newThread(Context.current().wrap(call)).start();
  }

  private static Optional<StatusRuntimeException> failure(QueryThreads.Work work) {
    try {
      work.run();
      return Optional.empty();
    } catch (InterruptedException | RuntimeException | Error e) {
      return Optional.of(CallFailure.of(e));
    }
  }

  private <T> void inTurn(
      CallContext context, AnswerStream<T> answers, Precondition precondition, StreamBody<T> body)
      throws InterruptedException {
    long arrivedNanos = budgets.nanoTime().getAsLong();
    if (context.strong() || !precondition.equals(Precondition.NONE)) {
      // Not in turn: while a shared log is away, these would keep all turns from other reads.
      try (Turns.Turn wait = take(storeWaits, context, answers, Duration.ZERO)) {
        awaitStores(context);
        precondition.await(context.tenant(), watermark, patience.stores());
      }
    }
    try (Turns.Turn turn = take(turns, context, answers, patience.turn())) {
      long waitedNanos = budgets.nanoTime().getAsLong() - arrivedNanos;
      Budgets ofTenant = budgets.within(turn.memory());
      workers.run(() -> compute(context, answers, body, ofTenant, Duration.ofNanos(waitedNanos)));
    }
  }

  private void awaitStores(CallContext context) throws InterruptedException {
    if (context.strong() && !watermark.awaitApplied(patience.stores())) {
      throw Status.UNAVAILABLE
          .withDescription("strong read: the stores did not catch up within " + patience.stores())
          .asRuntimeException();
    }
  }

  private static Turns.Turn take(Turns turns, CallContext context, Client client, Duration patience)
      throws InterruptedException {
    int sizeBytes = context.request().message().getSerializedSize();
    return turns.take(context.tenant(), sizeBytes, client, patience);
  }

  /**
   * Ends the answer while the turn and the memory are still taken: clients within the process make
   * theirs of it then.
   */
  private <T> void compute(
      CallContext context,
      AnswerStream<T> answers,
      StreamBody<T> body,
      Budgets ofTenant,
      Duration waited) {
    try (SearchBudget budget = ofTenant.begin(answers::isCancelled)) {
      Optional<StatusRuntimeException> failure =
          failure(() ->
              body.answer(new Call(context.tenant(), budget, context.mayUseCache()), answers));
      listener.ended(
          new EndedCall(
              context.tenant(),
              context.method(),
              context.request().message(),
              waited,
              failure.map(StatusRuntimeException::getStatus).orElse(Status.OK),
              budget.exceeded(),
              budget.statistics()));
      answers.end(failure);
    }
  }
}
