package io.heliograph.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.exception.ParseException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Metadata;
import org.cyclonedx.parsers.JsonParser;

/**
 * A package's software bill of materials (SBOM) in CycloneDX 1.6: a flat list of distinct
 * components, sorted by package URL. It has no timestamp or serial number, so it is reproducible.
 *
 * <p>Not thread-safe.
 */
final class BillOfMaterials {

  /** The SBOM's file name in the program's directory. */
  static final String FILE = "sbom.cdx.json";

  private final Component subject;
  private final Map<String, Component> components = new TreeMap<>();

  private BillOfMaterials(Component subject) {
    this.subject = subject;
  }

  /** Creates an empty SBOM for a Heliograph artifact. */
  static BillOfMaterials of(Component.Type type, String name, String version) {
    String prefix = type == Component.Type.LIBRARY ? "pkg:maven/io.heliograph/" : "pkg:generic/";
    Component subject = component(type, name, version, prefix + name + "@" + version);
    subject.setLicenses(Licenses.named(List.of(Licenses.OWN)));
    return new BillOfMaterials(subject);
  }

  static Component component(Component.Type type, String name, String version, String packageUrl) {
    Component component = new Component();
    component.setType(type);
    component.setName(name);
    component.setVersion(version);
    component.setPurl(packageUrl);
    component.setBomRef(packageUrl);
    return component;
  }

  void add(Component component) {
    components.put(component.getBomRef(), component);
  }

  /** Adds the components from another SBOM file. */
  void addAll(Path file) throws IOException {
    try {
      new JsonParser().parse(file.toFile()).getComponents().forEach(this::add);
    } catch (ParseException e) {
      throw new IOException(file + ": " + e.getMessage() + " (expected: CycloneDX)", e);
    }
  }

  void write(Path file) throws IOException {
    Metadata metadata = new Metadata();
    metadata.setTimestamp(null);
    metadata.setComponent(subject);
    Bom bom = new Bom();
    bom.setMetadata(metadata);
    bom.setComponents(new ArrayList<>(components.values()));
    try {
      String json = BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString(true);
      Files.writeString(file, json + "\n");
    } catch (GeneratorException e) {
      throw new IllegalStateException("can't write " + file, e);
    }
  }
}
