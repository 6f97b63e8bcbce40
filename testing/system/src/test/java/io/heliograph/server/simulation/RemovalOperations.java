package io.heliograph.server.simulation;

import io.grpc.StatusRuntimeException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.Model.Removal;
import io.heliograph.server.simulation.Model.Token;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The operations that delete data and revoke credentials. */
final class RemovalOperations {

  private RemovalOperations() {}

  /**
   * Deletes a batch's secret from all signals, even if retention has removed its items. Every third
   * batch is selected by its number if its items exist, so the server must find the text itself.
   */
  record Delete(int batch) implements Operation {
    @Override
    public void apply(World world) {
      List<Item> items = world.model.itemsOf(batch);
      if (items.isEmpty()) {
        return;
      }
      boolean isById =
          batch % 3 == 2
              && world.bucket.isAvailable()
              && items.stream().allMatch(item -> item.state == Item.State.STORED)
              && world.model.sizeLimited.isEmpty();
      items.forEach(item -> item.state = Item.State.REMOVABLE);
      Batch deleted = items.getFirst().batch;
      Instant now = world.now();
      try {
        List<String> warnings =
            isById
                ? deleteById(world.client(deleted.tenant()), batch)
                : delete(world.client(deleted.tenant()), deleted);
        world.model.deletions.putIfAbsent(deleted, Removal.of(now, warnings));
      } catch (StatusRuntimeException e) {
        // Evicted data cannot be rewritten during an outage.
        Invariant.OPERATIONS_SUCCEED.require(!world.bucket.isAvailable(), "deletion failed: %s", e);
      }
      world.model.deduplicatedSince = world.now();
      world.changes++;
    }

    private static List<String> delete(Client client, Batch batch) {
      String secret = batch.secret();
      String query = batch.number() % 2 == 0 ? secret : '"' + batch.phrase() + '"';
      return Stream.of(
              delete(client, "LogRecords", "log_records", "query: '%s'".formatted(query)),
              delete(client, "Spans", "spans", containing("exception.message", secret)),
              delete(client, "DataPoints", "data_points", containing("password", secret)),
              delete(client, "Profiles", "profiles", containing("password", secret)))
          .flatMap(response -> Client.warnings(response).stream())
          .toList();
    }

    private static List<String> deleteById(Client client, int batch) {
      String filter =
          "filter {condition {attribute: 'batch' comparison: COMPARISON_EQUAL value {string_value: '%d'}}}"
              .formatted(batch);
      return Stream.of(
              delete(client, "LogRecords", "log_records", filter),
              delete(client, "Spans", "spans", filter),
              delete(client, "DataPoints", "data_points", filter),
              delete(client, "Profiles", "profiles", filter))
          .flatMap(response -> Client.warnings(response).stream())
          .toList();
    }

    private static JsonNode delete(Client client, String items, String field, String request) {
      JsonNode preview = client.call("AdminService/PreviewDeletion", "%s {%s}", field, request);
      JsonNode deleted = client.call("AdminService/Delete" + items, "%s", request);
      boolean isSeries = field.equals("data_points");
      long expected = preview.at(isSeries ? "/seriesCount" : "/deleted/count").asLong();
      long actual = deleted.path(isSeries ? "seriesCount" : "deletedCount").asLong();
      Invariant.PREVIEW_EXACT.require(
          preview.path("complete").asBoolean() ? expected == actual : expected <= actual,
          "preview: %s, deletion: %s",
          preview,
          deleted);
      return deleted;
    }

    /** Only previews the deletions. The checks after the step find any item that this removes. */
    private static void preview(Client client, Batch batch) {
      for (String request :
          List.of(
              "log_records {query: '%s'}".formatted(batch.secret()),
              "spans {%s}".formatted(containing("exception.message", batch.secret())),
              "data_points {%s}".formatted(containing("password", batch.secret())),
              "profiles {%s}".formatted(containing("password", batch.secret())))) {
        var _ = client.call("AdminService/PreviewDeletion", "%s", request);
      }
    }

    private static String containing(String attribute, String text) {
      return "filter {condition {attribute: '%s' comparison: COMPARISON_MATCHES value {string_value: '.*%s.*'}}}"
          .formatted(attribute, text);
    }
  }

  /**
   * Previews the deletion of a batch's secret, and runs it in the tenant that has not sent it.
   * Neither may remove anything.
   */
  record DeleteElsewhere(int batch) implements Operation {
    @Override
    public void apply(World world) {
      world
          .model
          .item(batch, Signal.LOGS)
          .filter(_ -> world.bucket.isAvailable())
          .ifPresent(item -> {
            Delete.preview(world.client(item.tenant()), item.batch);
            if (!item.tenant().equals(world.tenant)) {
              var _ = Delete.delete(world.client(world.tenant), item.batch);
              world.model.deduplicatedSince = world.now();
            }
          });
    }
  }

  record CreateToken(int token) implements Operation {
    @Override
    public void apply(World world) {
      Instant now = world.now();
      JsonNode created =
          world
              .client()
              .call(
                  "AccessService/CreateToken",
                  "name: 'token-%d' grant {rights: [RIGHT_READ, RIGHT_INGEST] tenants: 'default'}",
                  token);
      world.model.tokens.put(
          token,
          new Token(created.at("/token/id").asString(), created.path("secret").asString(), now));
    }
  }

  record RevokeToken(int token) implements Operation {
    @Override
    public void apply(World world) {
      Token known = world.model.tokens.get(token);
      if (known != null && !world.model.revocations.containsKey(token)) {
        Instant now = world.now();
        JsonNode response =
            world.client().call("AccessService/RevokeToken", "id: '%s'", known.id());
        world.model.revocations.put(token, Removal.of(now, Client.warnings(response)));
      }
    }
  }
}
