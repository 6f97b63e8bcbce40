package io.heliograph.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.ObjectStoreConfig.Credentials;
import io.heliograph.objectstore.connect.ObjectStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VersitygwTest extends S3ContractTest {

  private static Optional<Versitygw> server = Optional.empty();

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = Versitygw.start(directory);
    assumeTrue(server.isPresent());
  }

  @AfterAll
  static void stop() {
    server.ifPresent(Versitygw::close);
  }

  @Override
  String endpoint() {
    return server.orElseThrow().endpoint();
  }

  @Test
  void check_ofAtomicCreates_passesAndLeavesNothing() throws Exception {
    CreateOnlyCheck.run(store);

    assertThat(store.list("")).isEmpty();
  }

  @Test
  void calls_withAWrongSecret_reportTheReason() throws IOException {
    ObjectStoreConfig good = server.orElseThrow().config("p");
    Optional<Supplier<Credentials>> wrong =
        Optional.of(() -> new Credentials(LocalS3.ACCESS_KEY, "wrong"));
    try (ObjectStore rejected =
        ObjectStores.open(
            new ObjectStoreConfig(good.url(), good.endpoint(), good.region(), wrong, good.tls()))) {
      assertThatIOException()
          .isThrownBy(() -> rejected.get("k"))
          .withMessageStartingWith("cannot read s3://heliograph/p/k: HTTP 403 SignatureDoesNot");
    }
  }
}
