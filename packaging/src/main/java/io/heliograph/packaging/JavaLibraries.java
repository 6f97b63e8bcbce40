package io.heliograph.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Hash;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Identifies JAR files for the SBOM. Heliograph's JARs are recognized by name. Any other JAR must
 * be in Maven's local repository as {@code GROUP/NAME/VERSION/NAME-VERSION[-CLASSIFIER].jar}, next
 * to its POM.
 */
final class JavaLibraries {

  private static final String OWN_PREFIX = "heliograph-";

  private JavaLibraries() {}

  static Component component(Path jar, String ownVersion) throws IOException {
    String file = jar.getFileName().toString();
    String ownSuffix = "-" + ownVersion + ".jar";
    Component component;
    if (isOwn(jar) && file.endsWith(ownSuffix)) {
      String name = file.substring(0, file.length() - ownSuffix.length());
      component = component("io.heliograph", name, ownVersion, "");
      component.setLicenses(Licenses.named(List.of(Licenses.OWN)));
    } else {
      component = fromRepository(jar);
    }
    component.addHash(new Hash(Hash.Algorithm.SHA_256, Digests.hex("SHA-256", jar)));
    return component;
  }

  static boolean isOwn(Path jar) {
    return jar.getFileName().toString().startsWith(OWN_PREFIX);
  }

  private static Component fromRepository(Path jar) throws IOException {
    String version = ancestor(jar, 1).getFileName().toString();
    String name = ancestor(jar, 2).getFileName().toString();
    String stem = name + "-" + version;
    Path pomFile = jar.resolveSibling(stem + ".pom");
    if (!Files.exists(pomFile)) {
      throw new IOException(jar + ": has no pom (expected: a jar in Maven's local repository)");
    }
    Element pom = read(pomFile);
    String group = text(pom, "groupId");
    if (group.isEmpty()) {
      group = text(children(pom, "parent").getFirst(), "groupId");
    }
    String classifier =
        jar.getFileName().toString().substring(stem.length()).replaceAll("^-|\\.jar$", "");
    Component component = component(group, name, version, classifier);
    List<Licenses.Declared> licenses = licenses(pom, ancestor(jar, 3 + group.split("\\.").length));
    if (!licenses.isEmpty()) {
      component.setLicenses(Licenses.named(licenses));
    }
    return component;
  }

  private static Component component(String group, String name, String version, String classifier) {
    String packageUrl =
        "pkg:maven/%s/%s@%s%s"
            .formatted(
                group, name, version, classifier.isEmpty() ? "" : "?classifier=" + classifier);
    Component component =
        BillOfMaterials.component(Component.Type.LIBRARY, name, version, packageUrl);
    component.setGroup(group);
    return component;
  }

  /** Returns a POM's licences, inherited from the nearest parent if it declares none. */
  private static List<Licenses.Declared> licenses(Element pom, Path repository) throws IOException {
    List<Licenses.Declared> declared =
        children(pom, "licenses").stream()
            .flatMap(licenses -> children(licenses, "license").stream())
            .map(license -> new Licenses.Declared(text(license, "name"), text(license, "url")))
            .toList();
    List<Element> parents = children(pom, "parent");
    if (!declared.isEmpty() || parents.isEmpty()) {
      return declared;
    }
    Element parent = parents.getFirst();
    String path =
        "%1$s/%2$s/%3$s/%2$s-%3$s.pom"
            .formatted(
                text(parent, "groupId").replace('.', '/'),
                text(parent, "artifactId"),
                text(parent, "version"));
    return licenses(read(repository.resolve(path)), repository);
  }

  private static Path ancestor(Path path, int levels) {
    return levels == 0 ? path : ancestor(Objects.requireNonNull(path.getParent()), levels - 1);
  }

  private static Element read(Path pom) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      return factory.newDocumentBuilder().parse(pom.toFile()).getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(pom + ": " + e.getMessage() + " (expected: a pom)", e);
    }
  }

  private static List<Element> children(Element parent, String name) {
    List<Element> found = new ArrayList<>();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element element && element.getTagName().equals(name)) {
        found.add(element);
      }
    }
    return found;
  }

  /** Returns a child element's text, or an empty string if there is no such child. */
  private static String text(Element parent, String name) {
    List<Element> found = children(parent, name);
    return found.isEmpty() ? "" : found.getFirst().getTextContent().strip();
  }
}
