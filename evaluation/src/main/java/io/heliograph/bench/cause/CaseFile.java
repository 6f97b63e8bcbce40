package io.heliograph.bench.cause;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.api.v1.LabelledCause;
import io.heliograph.api.v1.RootCause;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A part of the ranking's evaluation set: a file of {@link LabelledCause} messages. */
public final class CaseFile {

  /** The work directory in which benchmarks leave their cases. */
  public static final String DIRECTORY = "cause-cases";

  /** The number of suspects to request, so that other weights can change the first three. */
  public static final int SUSPECTS = 20;

  private final Path file;

  private CaseFile(Path file) {
    this.file = file;
  }

  /** Replaces the cases of an earlier run with the same name. */
  public static CaseFile create(Path directory, String name) throws IOException {
    return new CaseFile(Files.write(directory.resolve(name + ".binpb"), new byte[0]));
  }

  /**
   * @param causes the suspects that count as right, with or without a port; empty if healthy
   */
  public void add(String system, String id, Collection<String> causes, RootCause result)
      throws IOException {
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      LabelledCause.newBuilder()
          .setSystem(system)
          .setId(id)
          .addAllCauses(causes)
          .setRootCause(result)
          .build()
          .writeDelimitedTo(out);
    }
  }

  public static List<LabelledCause> read(Path file) throws IOException {
    List<LabelledCause> cases = new ArrayList<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      for (LabelledCause next = LabelledCause.parseDelimitedFrom(in);
          next != null;
          next = LabelledCause.parseDelimitedFrom(in)) {
        cases.add(next);
      }
    } catch (InvalidProtocolBufferException e) {
      throw new IOException(file + " is not a file of labelled causes: " + e.getMessage(), e);
    }
    return cases;
  }
}
