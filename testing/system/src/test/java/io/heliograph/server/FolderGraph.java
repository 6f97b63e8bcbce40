package io.heliograph.server;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.heliograph.testkit.Repository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * The dependencies between the repository's top-level folders, read from the POMs.
 *
 * <p>Maven rejects only cycles of modules. It accepts that {@code query/gateway} uses {@code
 * alerting/rules} while {@code alerting/runtime} uses {@code query/service}, although neither
 * folder is then below the other.
 *
 * <p>Dependencies of tests count too. The folder {@code testing} is not a layer: its testkit is
 * below most modules, and its system tests are above them. Each of its modules therefore counts as
 * a folder.
 */
final class FolderGraph {

  /** For a folder and a folder that it uses, one dependency between their modules. */
  private final Table<String, String, String> edges = TreeBasedTable.create();

  private FolderGraph() {}

  static FolderGraph read() throws Exception {
    Map<String, String> moduleOfArtifact = new HashMap<>();
    List<String> modules = select(".", "/project/modules/module");
    for (String module : modules) {
      moduleOfArtifact.put(select(module, "/project/artifactId").getFirst(), module);
    }
    FolderGraph graph = new FolderGraph();
    for (String module : modules) {
      for (String artifact : select(module, "//dependency[groupId='io.heliograph']/artifactId")) {
        String used = requireNonNull(moduleOfArtifact.get(artifact), artifact);
        if (!folderOf(module).equals(folderOf(used))) {
          graph.edges.put(folderOf(module), folderOf(used), module + " uses " + used);
        }
      }
    }
    return graph;
  }

  private static String folderOf(String module) {
    return module.startsWith("testing/") ? module : module.replaceFirst("/.*", "");
  }

  private static List<String> select(String module, String xpath) throws Exception {
    Document pom =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(Repository.resolve(module + "/pom.xml").toFile());
    NodeList nodes =
        (NodeList)
            XPathFactory.newDefaultInstance()
                .newXPath()
                .evaluate(xpath, pom, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(i -> nodes.item(i).getTextContent())
        .toList();
  }

  Set<String> dependenciesOf(String folder) {
    return edges.row(folder).keySet();
  }

  /** The dependencies that form a shortest cycle; empty if there is no cycle. */
  List<String> cycle() {
    for (int length = 2; length <= edges.rowKeySet().size(); length++) {
      for (String folder : edges.rowKeySet()) {
        List<String> cycle = path(folder, folder, length);
        if (!cycle.isEmpty()) {
          return cycle;
        }
      }
    }
    return List.of();
  }

  /** A path of at most {@code length} dependencies; empty if there is none. */
  private List<String> path(String from, String to, int length) {
    if (edges.contains(from, to)) {
      return List.of(requireNonNull(edges.get(from, to)));
    }
    if (length > 1) {
      for (Map.Entry<String, String> edge : edges.row(from).entrySet()) {
        List<String> rest = path(edge.getKey(), to, length - 1);
        if (!rest.isEmpty()) {
          return Stream.concat(Stream.of(edge.getValue()), rest.stream()).toList();
        }
      }
    }
    return List.of();
  }
}
