package io.heliograph.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.cyclonedx.Version;
import org.cyclonedx.exception.ParseException;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseItem;
import org.cyclonedx.parsers.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BillsTest {

  private static final String LOCK =
      """
      {"packages": {
        "": {"version": "1"},
        "node_modules/@scope/a": {"version": "1.0.0", "license": "(MIT AND Zlib)"},
        "node_modules/@scope/a/node_modules/b": {"version": "2.0.0", "license": "ISC"},
        "node_modules/tool": {"version": "3.0.0", "dev": true},
        "node_modules/types": {"version": "4.0.0", "devOptional": true}}}
      """;

  @TempDir Path directory;

  @Test
  void bill_of_every_kind_of_component_follows_the_schema() throws IOException, ParseException {
    BillOfMaterials bill = BillOfMaterials.of(Component.Type.CONTAINER, "heliograph", "1");
    bill.add(JavaRuntime.component(Path.of(System.getProperty("java.home"))));
    bill.add(JavaLibraries.component(library(), "1"));
    bill.add(JavaLibraries.component(library(), "1"));
    bill.add(JavaLibraries.component(write("heliograph-trace-store-1.jar", ""), "1"));
    ui().components().forEach(bill::add);
    SystemPackages.read(write("system.tsv", "debian\tlibstdc++6\t1:12.2+b1\tamd64\tgcc-12\n"))
        .forEach(bill::add);
    Path file = directory.resolve("bill.json");

    bill.write(file);

    assertThat(new JsonParser().validate(file.toFile(), Version.VERSION_16)).isEmpty();
    assertThat(new JsonParser().parse(file.toFile()).getComponents())
        .extracting(Component::getPurl)
        .containsExactly(
            "pkg:deb/debian/libstdc%2B%2B6@1%3A12.2%2Bb1?arch=amd64&upstream=gcc-12",
            "pkg:generic/openjdk@" + System.getProperty("java.version"),
            "pkg:maven/io.heliograph/heliograph-trace-store@1",
            "pkg:maven/org.example/native-code@1.2?classifier=linux-x86_64",
            "pkg:npm/%40scope/a@1.0.0",
            "pkg:npm/b@2.0.0");
    assertThat(Files.readString(file)).doesNotContain("timestamp");
  }

  @Test
  void bill_of_the_chart_follows_the_schema() throws IOException {
    Path file = Path.of("chart", BillOfMaterials.FILE);

    assertThat(new JsonParser().validate(file.toFile(), Version.VERSION_16)).isEmpty();
  }

  @Test
  void jar_has_its_checksum_and_the_licences_of_its_parent() throws IOException {
    Component component = JavaLibraries.component(library(), "1");

    List<License> licenses =
        component.getLicenses().getItems().stream().map(LicenseItem::getLicense).toList();
    assertThat(licenses).extracting(License::getId).containsExactly("Apache-2.0", null);
    assertThat(licenses.getLast().getName()).isEqualTo("Our own terms");
    assertThat(component.getHashes().getFirst().getValue())
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }

  @Test
  void jar_from_elsewhere_is_rejected() throws IOException {
    Path jar = write("some/where/else.jar", "");

    assertThatThrownBy(() -> JavaLibraries.component(jar, "1"))
        .hasMessageContaining("else.jar: has no pom");
  }

  @Test
  void licence_texts_of_the_ui_are_collected() throws IOException {
    assertThat(ui().licenseTexts())
        .isEqualTo(
            """
            == @scope/a 1.0.0: (MIT AND Zlib)

            terms of a

            == b 2.0.0: ISC

            terms of b

            """);
  }

  private Path library() throws IOException {
    write(
        "org/example/parent/7/parent-7.pom",
        """
        <project><groupId>org.example</groupId><licenses>
          <license><name>The Apache Software License, Version 2.0</name></license>
          <license><name>Our own terms</name><url>LICENSE file</url></license>
        </licenses></project>
        """);
    write(
        "org/example/native-code/1.2/native-code-1.2.pom",
        """
        <project><parent>
          <groupId>org.example</groupId><artifactId>parent</artifactId><version>7</version>
        </parent></project>
        """);
    return write("org/example/native-code/1.2/native-code-1.2-linux-x86_64.jar", "abc");
  }

  private UiLibraries ui() throws IOException {
    write("ui/package-lock.json", LOCK);
    write("ui/node_modules/@scope/a/LICENSE.md", "terms of a\n");
    write("ui/node_modules/@scope/a/index.js", "code");
    write("ui/node_modules/@scope/a/node_modules/b/licence", "terms of b");
    return UiLibraries.read(directory.resolve("ui"));
  }

  private Path write(String path, String text) throws IOException {
    Path file = directory.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
