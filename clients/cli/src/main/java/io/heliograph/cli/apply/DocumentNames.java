package io.heliograph.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Names the documents of files. A document has the short name of its file, unless that is invalid
 * or ambiguous. It then has a qualified name, with a hash of the path. An applied document keeps
 * its name when other files come and go.
 */
final class DocumentNames {

  private static final int PREFIX_LENGTH_MAX = 100;

  private DocumentNames() {}

  /** A file's path in the directory, independent of the locale and the file system. */
  static String path(Path root, Path file) {
    return Normalizer.normalize(
        root.toUri().relativize(file.toUri()).getPath(), Normalizer.Form.NFC);
  }

  /** A valid name for any string. */
  static String qualified(String path) {
    String prefix = DocumentId.validName(path.replaceFirst("\\.\\w+$", ""));
    return DocumentId.validName(
        prefix.substring(0, Math.min(prefix.length(), PREFIX_LENGTH_MAX)).replaceFirst("-+$", "")
            + "-"
            + Hashing.sha256().hashString(path, UTF_8).toString().substring(0, 8));
  }

  /**
   * @param found the definitions under their short names
   * @param problems receives the names that two definitions need
   */
  static SortedMap<DocumentId, Definition> assign(
      List<Definition> found,
      ServerDocuments server,
      AppliedVersions applied,
      List<String> problems) {
    Map<DocumentId, List<Definition>> claims = new TreeMap<>();
    for (Definition one : found) {
      boolean isQualified =
          !one.id().name().matches(DocumentId.NAME)
              || applied.ids().contains(one.qualified().id().toString());
      Definition claim = isQualified ? one.qualified() : one;
      claims.computeIfAbsent(claim.id(), _ -> new ArrayList<>()).add(claim);
    }
    SortedMap<DocumentId, Definition> named = new TreeMap<>();
    claims.forEach((id, rivals) -> {
      // An OpenSLO object states its name, so a second definition is a mistake.
      boolean keepsName =
          rivals.size() == 1 || rivals.stream().anyMatch(one -> one.path().isEmpty());
      Optional<Definition> owner =
          keepsName
              ? Optional.empty()
              : server.find(id.toString()).flatMap(info -> closest(rivals, server.read(info)));
      for (Definition rival : rivals) {
        Definition one = keepsName || owner.equals(Optional.of(rival)) ? rival : rival.qualified();
        Definition other = named.putIfAbsent(one.id(), one);
        if (other != null) {
          problems.add(
              "%s: %s is also defined by %s; rename one of them"
                  .formatted(one.file(), one.id(), other.file()));
        }
      }
    });
    return named;
  }

  /** The server does not record the file of a document, so the content decides. */
  private static Optional<Definition> closest(List<Definition> rivals, JsonNode stored) {
    DocumentKind kind = rivals.getFirst().id().kind();
    Set<String> lines = lines(kind, stored);
    return rivals.stream()
        .min(
            Comparator.comparing(
                    (Definition one) -> !one.json().path("uid").equals(stored.path("uid")))
                .thenComparing(one -> !one.json().path("title").equals(stored.path("title")))
                .thenComparingInt(
                    one -> Sets.symmetricDifference(lines, lines(kind, one.json())).size()));
  }

  private static Set<String> lines(DocumentKind kind, JsonNode json) {
    return new HashSet<>(kind.comparable(json).lines().toList());
  }
}
