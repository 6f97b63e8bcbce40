package io.heliograph.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A store behind a network that a test controls. Calls are numbered from 0, and a {@link Plan}
 * decides the outcome of each. Thread-safe.
 */
public final class FaultyObjectStore implements ObjectStore {

  /** The methods of a store. */
  public enum Operation {
    PUT,
    CREATE,
    GET,
    READ,
    LIST,
    DELETE;

    public boolean isChange() {
      return this == PUT || this == CREATE || this == DELETE;
    }
  }

  /** The outcome of a call. All but {@link #PASS} throw an {@link IOException}. */
  public enum Fate {
    PASS,
    /** The call has no effect. */
    FAIL,
    /** The call takes effect. */
    LOSE_RESPONSE,
    /** A change happens at {@link #deliverLate}; any other call only fails. */
    LATE
  }

  /** Called on the caller's thread before each call; it may wait, call other stores, or throw. */
  public interface Plan {

    Plan NO_FAULTS = (_, _, _) -> Fate.PASS;

    /** {@code key} is the prefix of a list. */
    Fate fateOf(long call, Operation operation, String key);

    /** One call has this outcome, and the others pass. */
    static Plan at(long number, Fate fate) {
      return (call, _, _) -> call == number ? fate : Fate.PASS;
    }
  }

  private interface Call<T> {
    T make() throws IOException;
  }

  private final ObjectStore store;
  private final Queue<Call<?>> late = new ConcurrentLinkedQueue<>();
  private final AtomicLong calls = new AtomicLong();
  private volatile Plan plan = Plan.NO_FAULTS;
  private volatile boolean isUnavailable;

  private FaultyObjectStore(ObjectStore store) {
    this.store = store;
  }

  /** Wraps a store, initially without faults. Closing the wrapper leaves {@code store} open. */
  public static FaultyObjectStore of(ObjectStore store) {
    return new FaultyObjectStore(store);
  }

  public void follow(Plan plan) {
    this.plan = plan;
  }

  /** While the store is unavailable, calls are numbered and fail, and the plan is not consulted. */
  public void setUnavailable(boolean isUnavailable) {
    this.isUnavailable = isUnavailable;
  }

  /** The calls so far, which is the number of the next one. */
  public long calls() {
    return calls.get();
  }

  /** Lets the late changes happen, oldest first, and returns how many they were. */
  public int deliverLate() throws IOException {
    int count = 0;
    for (Call<?> call; (call = late.poll()) != null; count++) {
      call.make();
    }
    return count;
  }

  @Override
  public String url() {
    return store.url();
  }

  @Override
  public void put(String key, Content content) throws IOException {
    Fate fate = fateOf(Operation.PUT, key);
    Content sent = fate == Fate.LATE ? copyOf(content) : content;
    suffer(
        fate,
        Operation.PUT,
        key,
        () -> {
          store.put(key, sent);
          return true;
        });
  }

  @Override
  public boolean create(String key, byte[] bytes) throws IOException {
    byte[] sent = bytes.clone();
    return call(Operation.CREATE, key, () -> store.create(key, sent));
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    return call(Operation.GET, key, () -> store.get(key));
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    return call(Operation.READ, key, () -> store.read(key, offset, length));
  }

  @Override
  public List<StoredObject> list(String prefix) throws IOException {
    return call(Operation.LIST, prefix, () -> store.list(prefix));
  }

  @Override
  public void delete(String key) throws IOException {
    call(
        Operation.DELETE,
        key,
        () -> {
          store.delete(key);
          return true;
        });
  }

  @Override
  public RequestCounts requests() {
    return store.requests();
  }

  @Override
  public void close() {}

  private <T> T call(Operation operation, String key, Call<T> call) throws IOException {
    return suffer(fateOf(operation, key), operation, key, call);
  }

  private Fate fateOf(Operation operation, String key) {
    long number = calls.getAndIncrement();
    return isUnavailable ? Fate.FAIL : plan.fateOf(number, operation, key);
  }

  private <T> T suffer(Fate fate, Operation operation, String key, Call<T> call)
      throws IOException {
    if (fate == Fate.PASS) {
      return call.make();
    } else if (fate == Fate.LOSE_RESPONSE && call.make() instanceof InputStream unread) {
      unread.close();
    } else if (fate == Fate.LATE && operation.isChange()) {
      late.add(call);
    }
    throw new IOException(operation + " " + key + ": injected " + fate);
  }

  private static Content copyOf(Content content) throws IOException {
    try (InputStream bytes = content.open(0, content.sizeBytes())) {
      return Content.of(bytes.readAllBytes());
    }
  }
}
