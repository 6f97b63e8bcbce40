package io.heliograph.packaging;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.cyclonedx.model.Component;

/**
 * The OCI image. From least to most frequently changed, its layers are the system files, the Java
 * runtime, the libraries and Heliograph. Except for two volumes, all files are owned by root and
 * read-only for the image's user.
 *
 * @param program the program directory, from which the archive is also built
 * @param system the system files that replace a base image; empty if there is a base image
 * @param base {@code scratch}, an image in a registry, or {@code tar://FILE}
 */
record Image(String version, Path program, Path system, String base) {

  /**
   * Numeric, so that Kubernetes can verify that the user is not root. Matches {@code image/passwd}.
   */
  private static final String USER = "10001:10001";

  private static final AbsoluteUnixPath ROOT = AbsoluteUnixPath.get("/");
  private static final AbsoluteUnixPath HOME = ROOT.resolve("opt/heliograph");
  private static final AbsoluteUnixPath DATA = ROOT.resolve("var/lib/heliograph");

  /** Libraries extract their native code to this directory. */
  private static final AbsoluteUnixPath TEMPORARY = ROOT.resolve("tmp");

  private static final Instant MODIFIED = FileEntriesLayer.DEFAULT_MODIFICATION_TIME;

  /** Writes the image as a tar file, with Jib's caches in a directory next to it. */
  void write(List<Component> systemPackages, Path tar) throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory(tar.toAbsolutePath().getParent(), "image");
    Path sbom = scratch.resolve(BillOfMaterials.FILE);
    writeSbom(systemPackages, sbom);
    Path layout = scratch.resolve("layout.tar");
    String name = "heliograph:" + version;
    try {
      JibContainerBuilder builder = configure(Jib.from(base));
      builder.setFileEntriesLayers(layers(sbom));
      builder.containerize(
          Containerizer.to(TarImage.at(layout).named(name))
              .setApplicationLayersCache(scratch.resolve("layers"))
              .setBaseImageLayersCache(scratch.resolve("base")));
    } catch (InvalidImageReferenceException e) {
      throw new IOException("--base: '" + base + "' (expected: an image, or tar://FILE)", e);
    } catch (ExecutionException e) {
      throw new IOException("cannot build an image from " + base + ": " + e.getCause(), e);
    } catch (RegistryException | CacheDirectoryCreationException e) {
      throw new IOException("cannot build an image from " + base + ": " + e.getMessage(), e);
    }
    DockerManifest.add(layout, name, tar);
  }

  private void writeSbom(List<Component> systemPackages, Path file) throws IOException {
    BillOfMaterials sbom = BillOfMaterials.of(Component.Type.CONTAINER, "heliograph", version);
    sbom.addAll(program.resolve(BillOfMaterials.FILE));
    systemPackages.forEach(sbom::add);
    if (!isFromScratch()) {
      Component component = new Component();
      component.setType(Component.Type.CONTAINER);
      component.setName(base);
      component.setBomRef("base");
      sbom.add(component);
    }
    sbom.write(file);
  }

  private JibContainerBuilder configure(JibContainerBuilder builder) {
    String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
    return builder
        .setFormat(ImageFormat.OCI)
        .setPlatforms(Set.of(new Platform(architecture, "linux")))
        .setUser(USER)
        .setEntrypoint(HOME + "/bin/heliograph")
        .setProgramArguments("run")
        .setWorkingDirectory(DATA)
        .setVolumes(DATA, TEMPORARY)
        .setExposedPorts(Port.tcp(4317), Port.tcp(4318), Port.tcp(4319))
        .addEnvironmentVariable("PATH", HOME + "/bin:" + HOME + "/runtime/bin:/usr/bin:/bin")
        .addEnvironmentVariable("LANG", "C.UTF-8")
        .addEnvironmentVariable("HELIOGRAPH_DATA_DIR", DATA.toString())
        .addEnvironmentVariable("HELIOGRAPH_OTLP_GRPC_ADDRESS", "0.0.0.0:4317")
        .addEnvironmentVariable("HELIOGRAPH_OTLP_HTTP_ADDRESS", "0.0.0.0:4318")
        .addEnvironmentVariable("HELIOGRAPH_QUERY_ADDRESS", "0.0.0.0:4319")
        // Other containers reach these ports even if none is published.
        .addEnvironmentVariable("HELIOGRAPH_AUTH_ENABLED", "true")
        .addLabel("org.opencontainers.image.title", "Heliograph")
        .addLabel("org.opencontainers.image.version", version)
        .addLabel("org.opencontainers.image.licenses", Licenses.OWN.name());
  }

  private List<FileEntriesLayer> layers(Path sbom) throws IOException {
    Predicate<Path> runtime = path -> path.startsWith("runtime");
    Predicate<Path> library =
        path ->
            path.startsWith("lib")
                && path.toString().endsWith(".jar")
                && !JavaLibraries.isOwn(path);
    Predicate<Path> omitted = path -> path.startsWith("docs") || path.endsWith(sbom.getFileName());
    FileEntriesLayer.Builder systemLayer = layer("system", system, ROOT, path -> true);
    systemLayer.addEntry(system, DATA, FilePermissions.fromOctalString("770"), MODIFIED, USER);
    if (isFromScratch()) {
      systemLayer.addEntry(system, TEMPORARY, FilePermissions.fromOctalString("777"));
    }
    return List.of(
        systemLayer.build(),
        layer("runtime", program, HOME, runtime).build(),
        layer("libraries", program, HOME, library).build(),
        layer("heliograph", program, HOME, runtime.or(library).or(omitted).negate())
            .addEntry(sbom, HOME.resolve(BillOfMaterials.FILE))
            .build());
  }

  /** Builds a layer from the files in a directory whose relative paths match the predicate. */
  private static FileEntriesLayer.Builder layer(
      String name, Path from, AbsoluteUnixPath to, Predicate<Path> filter) throws IOException {
    FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path path = from.relativize(file);
        if (filter.test(path)) {
          String mode = Files.isExecutable(file) ? "755" : "644";
          layer.addEntry(file, to.resolve(path), FilePermissions.fromOctalString(mode));
        }
      }
    }
    return layer;
  }

  private boolean isFromScratch() {
    return base.equals("scratch");
  }
}
