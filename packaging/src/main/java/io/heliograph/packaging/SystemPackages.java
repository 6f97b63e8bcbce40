package io.heliograph.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.cyclonedx.model.Component;

/** The build machine's packages whose files are copied into an image without a base image. */
final class SystemPackages {

  private SystemPackages() {}

  /** Reads tab-separated lines of distribution, name, version, architecture and source package. */
  static List<Component> read(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(line -> component(line.split("\t"))).toList();
  }

  private static Component component(String[] fields) {
    String name = fields[1];
    String version = fields[2];
    String packageUrl =
        "pkg:deb/%s/%s@%s?arch=%s&upstream=%s"
            .formatted(fields[0], encode(name), encode(version), fields[3], encode(fields[4]));
    Component component =
        BillOfMaterials.component(Component.Type.LIBRARY, name, version, packageUrl);
    String license = "as in /usr/share/doc/" + name + "/copyright";
    component.setLicenses(Licenses.named(List.of(new Licenses.Declared(license, ""))));
    return component;
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
