package io.heliograph.otlpjson;

import io.heliograph.wire.OriginVisitor;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;

/**
 * Writes the JSON around a request's items: the resources and their scopes. Empty arrays are
 * omitted.
 *
 * <p>Confined to one thread.
 */
abstract sealed class RequestJson implements OriginVisitor permits TraceJson, LogJson, MetricJson {
  final JsonOutput text;
  final CommonJson common;
  private final String resources;
  private final String scopes;
  private final String items;
  private boolean single;
  private boolean inResources;
  private boolean inResource;
  private boolean inScope;
  private boolean inItems;

  /**
   * @param resources name of the array of resources, such as {@code resourceSpans}
   * @param scopes name of the array of scopes, such as {@code scopeSpans}
   * @param items name of the array of items, such as {@code spans}
   */
  RequestJson(JsonOutput text, String resources, String scopes, String items) {
    this.text = text;
    this.common = new CommonJson(text);
    this.resources = resources;
    this.scopes = scopes;
    this.items = items;
  }

  /** Begins a request of any number of resources. */
  void begin() {
    clear();
    single = false;
    text.beginObject();
  }

  /** Begins a single resource without an enclosing request. */
  void beginSingle() {
    clear();
    single = true;
  }

  private void clear() {
    forgetItem();
    inResources = false;
    inResource = false;
    inScope = false;
    inItems = false;
  }

  @Override
  public void resource(ResourceView resource) {
    endResource();
    if (!single && !inResources) {
      text.name(resources).beginArray();
      inResources = true;
    }
    text.beginObject();
    inResource = true;
    common.resource(resource);
  }

  @Override
  public void scope(ScopeView scope) {
    if (inScope) {
      endScope();
    } else {
      text.name(scopes).beginArray();
      inScope = true;
    }
    text.beginObject();
    common.scope(scope);
  }

  /** Called before an item is written. */
  void item() {
    endItem();
    if (!inItems) {
      text.name(items).beginArray();
      inItems = true;
    }
  }

  /** Closes all open objects and arrays. */
  void end() {
    endResource();
    if (inResources) {
      text.endArray();
    }
    if (!single) {
      text.endObject();
    }
  }

  private void endResource() {
    if (!inResource) {
      return;
    }
    if (inScope) {
      endScope();
      text.endArray();
      inScope = false;
    }
    text.endObject();
    inResource = false;
  }

  /** Ends an item that was left open for its points. */
  void endItem() {}

  /** Discards the state of an open item whose request was aborted by malformed bytes. */
  void forgetItem() {}

  private void endScope() {
    endItem();
    if (inItems) {
      text.endArray();
      inItems = false;
    }
    text.endObject();
  }
}
