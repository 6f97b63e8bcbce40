package io.heliograph.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The single-caller contract of every object store. */
public abstract class ObjectStoreContractTest {

  protected ObjectStore store;

  /** An empty store. */
  protected abstract ObjectStore open() throws IOException;

  @BeforeEach
  void openStore() throws IOException {
    store = open();
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  @Test
  void create_ofAnExistingKey_isFalseAndChangesNothing() throws IOException {
    assertThat(store.get("a/b")).isEmpty();
    assertThat(store.create("a/b", bytes("first"))).isTrue();
    assertThat(store.create("a/b", bytes("second"))).isFalse();
    assertThat(store.get("a/b")).contains(bytes("first"));
    assertThat(store.requests()).isEqualTo(new RequestCounts(2, 0, 2, 0, 11, 5));
  }

  @Test
  void delete_twice_freesTheKey() throws IOException {
    store.create("a/b/c", bytes("first"));
    store.delete("a/b/c");
    store.delete("a/b/c");

    assertThat(store.list("")).isEmpty();
    assertThat(store.create("a/b/c", bytes("second"))).isTrue();
    assertThat(store.requests().deletes()).isEqualTo(2);
  }

  @Test
  void put_again_replacesTheObject() throws IOException {
    store.put("k", Content.of(bytes("whose answer was lost")));
    store.put("k", Content.of(new byte[0]));

    assertThat(store.get("k")).contains(new byte[0]);
    assertThat(read("k", 0, 0)).isEmpty();
  }

  @Test
  void read_ofAnyRange_givesItsBytes() throws IOException {
    var random = Seeds.random("read_ofAnyRange");
    byte[] all = new byte[300_000];
    random.nextBytes(all);
    store.put("k", Content.of(all));

    assertThat(read("k", 0, all.length)).isEqualTo(all);
    assertThat(read("k", all.length - 1, 1)).containsExactly(all[all.length - 1]);
    int from = random.nextInt(all.length);
    int to = random.nextInt(from, all.length);
    assertThat(read("k", from, to - from)).isEqualTo(Arrays.copyOfRange(all, from, to));
  }

  @Test
  void read_beyondTheEndOrOfNothing_fails() throws IOException {
    store.put("k", Content.of(bytes("12345")));

    assertThatIOException().isThrownBy(() -> read("k", 3, 3));
    assertThatIOException()
        .isThrownBy(() -> read("k", 9, 1))
        .isNotInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> read("other", 0, 1)).isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> read("other", 0, 0)).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void put_ofContentThatEndsEarly_leavesNothing() throws IOException {
    assertThatIOException().isThrownBy(() -> store.put("k", endingEarly(new byte[100], 101)));

    assertThat(store.list("")).isEmpty();
  }

  @Test
  void list_byPrefix_isInTheOrderOfKeys() throws IOException {
    List<String> keys = List.of("a-b", "a.c/d", "a/%2F", "a/%41=1", "a/A", "a/b/c", "ab", "b_%");
    for (String key : keys.reversed()) {
      store.create(key, bytes(key));
    }

    assertThat(keysOf("")).isEqualTo(keys);
    assertThat(keysOf("a")).isEqualTo(keys.subList(0, 7));
    assertThat(keysOf("a/")).isEqualTo(keys.subList(2, 6));
    assertThat(keysOf("a/%4")).containsExactly("a/%41=1");
    assertThat(keysOf("c/d")).isEmpty();
    assertThat(keysOf("ab/")).isEmpty();
    for (StoredObject object : store.list("a/")) {
      assertThat(store.get(object.key())).contains(bytes(object.key()));
      assertThat(object.sizeBytes()).isEqualTo(object.key().length());
    }
  }

  @Test
  void listAfter_omitsTheKeysUpToTheStart() throws IOException {
    for (String key : List.of("a/09-x", "a/10-x", "a/11-x", "a/12-x", "a/13-x", "b/10-x")) {
      store.create(key, bytes(key));
    }

    assertThat(store.listAfter("a/", "a/10"))
        .extracting(StoredObject::key)
        .containsExactly("a/10-x", "a/11-x", "a/12-x", "a/13-x");
    assertThat(store.listAfter("a/", "a/13-x")).isEmpty();
  }

  @Test
  void calls_withAnInvalidKey_areRejected() {
    for (String key : List.of("", "/a", "a/", "a//b", "../a", "a/.b", "a b", "ä", "a\\b")) {
      assertThatIllegalArgumentException().isThrownBy(() -> store.get(key));
      assertThatIllegalArgumentException().isThrownBy(() -> store.create(key, new byte[1]));
      assertThatIllegalArgumentException().isThrownBy(() -> store.delete(key));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> store.get("a".repeat(256)));
    assertThatIllegalArgumentException().isThrownBy(() -> store.list("../"));
    assertThatIllegalArgumentException().isThrownBy(() -> store.read("a", -1, 1));
  }

  protected byte[] read(String key, long offset, long length) throws IOException {
    try (InputStream range = store.read(key, offset, length)) {
      return range.readAllBytes();
    }
  }

  protected List<String> keysOf(String prefix) throws IOException {
    return store.list(prefix).stream().map(StoredObject::key).toList();
  }

  protected static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  /** Content that claims more bytes than it has. */
  protected static Content endingEarly(byte[] bytes, long claimedBytes) {
    return new Content() {
      @Override
      public long sizeBytes() {
        return claimedBytes;
      }

      @Override
      public InputStream open(long offset, long length) throws IOException {
        return Content.of(bytes).open(offset, length);
      }
    };
  }
}
