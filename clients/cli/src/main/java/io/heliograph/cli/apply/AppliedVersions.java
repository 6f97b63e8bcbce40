package io.heliograph.cli.apply;

import io.heliograph.api.v1.CheckDocumentRequest;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.client.HeliographClient;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The versions of the documents and secrets that one source has applied. They are stored as a
 * document of the kind {@code apply-source}: {@code {"documents": {"KIND/NAME": "VERSION@TIME"}}}.
 */
final class AppliedVersions {

  private static final String KIND = "apply-source";
  private static final String MEMBER = "documents";

  private final String source;
  private final SortedMap<String, String> versions = new TreeMap<>();
  private final Map<String, String> saved;
  private final Set<String> ofOtherSources = new HashSet<>();
  private final long baseVersion;

  AppliedVersions(String source, ServerDocuments server) {
    this.source = source;
    this.baseVersion = server.find(KIND + "/" + source).map(DocumentInfo::getVersion).orElse(0L);
    for (DocumentInfo info : server.ofKind(KIND)) {
      for (var entry : server.read(info).path(MEMBER).properties()) {
        if (info.getKey().getName().equals(source)) {
          versions.put(entry.getKey(), entry.getValue().asString(""));
        } else {
          ofOtherSources.add(entry.getKey());
        }
      }
    }
    this.saved = Map.copyOf(versions);
  }

  /** Version numbers alone start again when the server forgets a deleted document. */
  private static String version(DocumentInfo info) {
    return info.getVersion() + "@" + info.getChangedUnixNano();
  }

  String source() {
    return source;
  }

  /** The documents and secrets of the earlier runs, as {@code KIND/NAME}. */
  Set<String> ids() {
    return saved.keySet();
  }

  /** Whether an earlier run applied exactly this version. */
  boolean contains(DocumentInfo info) {
    return version(info).equals(saved.get(ServerDocuments.id(info)));
  }

  boolean isOfOtherSource(String id) {
    return ofOtherSources.contains(id);
  }

  void put(DocumentInfo info) {
    versions.put(ServerDocuments.id(info), version(info));
  }

  void remove(String id) {
    versions.remove(id);
  }

  /** Fails if {@link #save} would be denied, as when another team has a source of this name. */
  void checkWritable(HeliographClient client) {
    var _ =
        client
            .stub(DocumentServiceGrpc::newBlockingStub)
            .checkDocument(
                CheckDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind(KIND).setName(source))
                    .setJson("{}")
                    .build());
  }

  /** Stores the changes, if any. Fails if another run of this source has stored its own. */
  void save(HeliographClient client) {
    if (!versions.equals(saved)) {
      ObjectNode json = JsonText.object();
      versions.forEach(json.putObject(MEMBER)::put);
      var _ =
          client
              .documentService()
              .putDocument(
                  PutDocumentRequest.newBuilder()
                      .setKey(DocumentKey.newBuilder().setKind(KIND).setName(source))
                      .setBaseVersion(baseVersion)
                      .setJson(json.toString())
                      .build());
    }
  }
}
