package io.heliograph.objectstore;

import static io.heliograph.objectstore.CreateOnlyCheck.ROUNDS;
import static io.heliograph.objectstore.CreateOnlyCheck.WRITERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CreateOnlyCheckTest {

  private FaultyObjectStore store;

  private interface Create {
    boolean create(String key, byte[] bytes) throws IOException;
  }

  @BeforeEach
  void open() throws IOException {
    store = FaultyObjectStore.of(DirectoryObjectStore.open(FaultFileSystem.create().path("/o")));
  }

  @Test
  void run_ofADirectory_passesAndLeavesNothing() throws Exception {
    CreateOnlyCheck.run(store);

    assertThat(store.requests().writes()).isEqualTo(2 + ROUNDS * WRITERS);
    assertThat(store.list("")).isEmpty();
  }

  @Test
  void run_withConflictsAndARoundWithoutResponses_passes() throws Exception {
    store.follow((call, operation, key) -> {
      if (operation != Operation.CREATE || key.endsWith("-0")) {
        return Fate.PASS;
      }
      return key.endsWith("-3") ? Fate.LOSE_RESPONSE : call % 2 == 0 ? Fate.FAIL : Fate.PASS;
    });

    CreateOnlyCheck.run(store);

    assertThat(store.list("")).isEmpty();
  }

  @Test
  void run_whenTheStoreBecomesUnavailable_isInconclusive() {
    store.follow((call, _, _) -> call < 20 ? Fate.PASS : Fate.FAIL);

    assertThatIOException().isThrownBy(() -> CreateOnlyCheck.run(store));
  }

  @Test
  void run_ofAStoreThatIgnoresTheCondition_rejectsIt() throws IOException {
    assertRejected(
        "second write",
        (key, bytes) -> {
          store.put(key, Content.of(bytes));
          return true;
        });
  }

  @Test
  void run_ofAStoreWithTwoWinnersInTheLastRound_rejectsIt() throws IOException {
    Set<String> again = ConcurrentHashMap.newKeySet();

    assertRejected(
        ": 2 (expected: 1)",
        (key, bytes) -> store.create(key, bytes) || (key.endsWith("-" + ROUNDS) && again.add(key)));
  }

  @Test
  void run_ofAStoreThatKeepsALosersBytes_rejectsIt() throws IOException {
    assertRejected(
        "does not match the successful write",
        (key, bytes) -> {
          boolean hasWon = store.create(key, bytes);
          if (!hasWon && key.endsWith("-5")) {
            store.put(key, Content.of(bytes));
          }
          return hasWon;
        });
  }

  private void assertRejected(String finding, Create create) throws IOException {
    ObjectStore unsafe =
        (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (_, method, arguments) ->
                    method.getName().equals("create")
                        ? create.create((String) arguments[0], (byte[]) arguments[1])
                        : method.invoke(store, arguments));

    assertThatThrownBy(() -> CreateOnlyCheck.run(unsafe))
        .isInstanceOf(UnsafeStoreException.class)
        .hasMessageContainingAll("object store /o does not honour", finding);
    assertThat(store.list("")).isEmpty();
  }
}
