package io.heliograph.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.testkit.release.ReleasedNames;
import io.heliograph.testkit.release.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Code that was generated from a release's {@code proto/}, and JSON that was written for it. */
class ReleasedApiTest {

  private static final List<ServiceDescriptor> SERVICES =
      List.of(
          TraceServiceGrpc.getServiceDescriptor(),
          LogServiceGrpc.getServiceDescriptor(),
          MetricServiceGrpc.getServiceDescriptor(),
          CorrelationServiceGrpc.getServiceDescriptor(),
          AdminServiceGrpc.getServiceDescriptor());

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
  private static FileDescriptorSet present() {
    Map<String, FileDescriptor> files = new TreeMap<>();
    for (ServiceDescriptor service : SERVICES) {
      add(
          ((ProtoFileDescriptorSupplier) Objects.requireNonNull(service.getSchemaDescriptor()))
              .getFileDescriptor(),
          files);
    }
    FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
    files.values().forEach(file -> set.addFile(file.toProto()));
    return set.build();
  }

  private static void add(FileDescriptor file, Map<String, FileDescriptor> to) {
    if (!file.getPackage().startsWith("google.") && to.put(file.getName(), file) == null) {
      file.getDependencies().forEach(imported -> add(imported, to));
    }
  }
}
