package io.heliograph.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.heliograph.testkit.release.ReleasedNames;
import io.heliograph.testkit.release.Releases;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Code that was generated from a release's {@code proto/}, and JSON that was written for it. */
class ReleasedApiTest {

  private static final String DESCRIPTORS = "/META-INF/heliograph/api.binpb";

  @Test
  void every_released_api_name_is_unchanged() throws IOException {
    FileDescriptorSet present = present();
    for (Path released : Releases.files("api.binpb", present.toByteArray())) {
      assertThat(
              ReleasedNames.lost(
                  Releases.of(released),
                  ApiNames.of(FileDescriptorSet.parseFrom(Files.readAllBytes(released))),
                  ApiNames.of(present)))
          .isEmpty();
    }
  }

  /** The API's files, and those of OTLP, whose messages it returns. */
  private static FileDescriptorSet present() throws IOException {
    FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
    try (InputStream built = ReleasedApiTest.class.getResourceAsStream(DESCRIPTORS)) {
      FileDescriptorSet.parseFrom(built).getFileList().stream()
          .filter(file -> !file.getPackage().startsWith("google."))
          .forEach(file -> set.addFile(file.toBuilder().clearSourceCodeInfo()));
    }
    return set.build();
  }
}
