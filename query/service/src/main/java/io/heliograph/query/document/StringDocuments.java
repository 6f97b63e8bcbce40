package io.heliograph.query.document;

import com.google.common.collect.Maps;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.heliograph.documentstore.DocumentStore;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * {@link MessageDocuments} for internal state without an API message: objects whose members are
 * strings. An absent document has no members. Thread-safe.
 */
public final class StringDocuments {

  private final String tenant;
  private final MessageDocuments<Struct> documents;

  public StringDocuments(String tenant, String kind, DocumentStore store, DocumentChanges changes) {
    this.tenant = tenant;
    this.documents = new MessageDocuments<>(kind, Struct.getDefaultInstance(), store, changes);
  }

  public Map<String, String> read(String name) {
    return members(documents.find(tenant, name).orElse(Struct.getDefaultInstance()));
  }

  /** By name. */
  public Map<String, Map<String, String>> all() {
    return Maps.transformValues(documents.all(tenant), StringDocuments::members);
  }

  /** See {@link MessageDocuments#change}. */
  public Map<String, String> change(String name, UnaryOperator<Map<String, String>> change)
      throws InterruptedException {
    return members(
        documents.change(tenant, name, "", stored -> json(change.apply(members(stored)))));
  }

  public void delete(String name) throws InterruptedException {
    documents.delete(tenant, name);
  }

  private static Map<String, String> members(Struct json) {
    return Maps.transformValues(json.getFieldsMap(), Value::getStringValue);
  }

  private static Struct json(Map<String, String> members) {
    Struct.Builder json = Struct.newBuilder();
    members.forEach(
        (key, text) -> json.putFields(key, Value.newBuilder().setStringValue(text).build()));
    return json.build();
  }
}
