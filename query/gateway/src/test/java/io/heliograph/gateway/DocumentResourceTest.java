package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Documents as resources of HTTP. */
@Timeout(60)
class DocumentResourceTest {

  @TempDir static Path directory;

  private static GatewayFixture server;

  @BeforeAll
  static void open() {
    server = new GatewayFixture(directory);
  }

  @AfterAll
  static void close() {
    server.close();
  }

  private static HttpResponse<String> put(String path, String json, String... headers)
      throws Exception {
    return server.send(server.request(path, headers).PUT(BodyPublishers.ofString(json)));
  }

  private static HttpResponse<String> delete(String path, String... headers) throws Exception {
    return server.send(server.request(path, headers).DELETE());
  }

  @Test
  void document_is_created_read_updated_and_deleted_by_its_entity_tag() throws Exception {
    String path = "/documents/dashboard/life";
    HttpResponse<String> made = put(path, "{ \"title\": \"Ä\" }", "If-None-Match", "*");
    assertThat(made.statusCode()).isEqualTo(201);
    assertThat(made.headers().firstValue("etag")).hasValue("\"1\"");

    HttpResponse<String> read = server.get(path);
    assertThat(read.body()).isEqualTo("{ \"title\": \"Ä\" }");
    assertThat(read.headers().firstValue("etag")).hasValue("\"1\"");
    assertThat(server.get(path, "If-None-Match", "W/\"1\"").statusCode()).isEqualTo(304);

    HttpResponse<String> changed =
        put(path, "{}", "If-Match", "\"1\"", "x-heliograph-principal", "Ann%C3%A9");
    assertThat(changed.statusCode()).isEqualTo(200);
    assertThat(changed.body()).contains("\"principal\":\"Anné\"");
    HttpResponse<String> late = put(path, "{\"late\": 1}", "If-Match", "\"1\"");
    assertThat(late.statusCode()).isEqualTo(412);
    assertThat(late.body()).contains("was changed by Anné at ");
    assertThat(put(path, "{}", "If-None-Match", "*").statusCode()).isEqualTo(412);

    assertThat(server.get(path + "?version=2").body()).isEqualTo("{}");
    assertThat(delete(path, "If-Match", "\"2\"").statusCode()).isEqualTo(200);
    assertThat(server.get(path).statusCode()).isEqualTo(404);
    assertThat(server.get(path + "?version=2").statusCode()).isEqualTo(404);
    assertThat(server.get(path + "/versions").body())
        .contains("\"version\":\"3\"", "\"deleted\":true");
  }

  @Test
  void request_without_a_version_gets_an_error_that_names_it() throws Exception {
    String path = "/documents/dashboard/none";
    assertThat(put(path, "{}").body()).contains("if-match", "If-None-Match: * for a new document");
    assertThat(delete(path).statusCode()).isEqualTo(400);
    assertThat(put(path, "[]", "If-None-Match", "*").body()).contains("\"field\":\"json\"");
    assertThat(put(path + "?x=1", "{}", "If-None-Match", "*").body()).contains("unknown parameter");
    assertThat(server.post(path, "{}").statusCode()).isEqualTo(405);
  }

  @Test
  void large_document_can_be_put_as_json_within_json() throws Exception {
    String json = "{\\\"a\\\": \\\"" + "x".repeat(1_000_000) + "\\\"}";
    HttpResponse<String> made =
        server.post(
            "/DocumentService/PutDocument",
            "{\"key\": {\"kind\": \"dashboard\", \"name\": \"large\"}, \"json\": \""
                + json
                + "\"}");
    assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
    assertThat(server.get("/documents/dashboard/large").body()).hasSize(1_000_009);
    assertThat(server.get("/documents?search=large").body()).contains("\"total\":1");
  }

  private static HttpResponse<String> form(
      String method, String path, String form, String... headers) throws Exception {
    return server.send(server.request(path, headers).method(method, BodyPublishers.ofString(form)));
  }

  @Test
  void note_is_created_ended_and_deleted_with_forms_as_curl_sends_them() throws Exception {
    String id = "ab".repeat(16);
    String fields = "text=v1.4; Größe%26&service=ledger&start=2023-11-14T23:13:20+01:00";
    assertThat(form("POST", "/notes", fields + "&request_id=" + id).body())
        .contains("\"text\":\"v1.4; Größe", "\"startUnixNano\":\"1700000000000000000\"");
    assertThat(form("PATCH", "/notes/" + id, "end=1700000060000000000").statusCode())
        .isEqualTo(200);
    assertThat(server.get("/notes?service=ledger&start=2023-11-14T22:14:00Z").body())
        .contains("v1.4", "\"endUnixNano\":\"1700000060000000000\"");
    assertThat(server.get("/notes?service=orders").body()).doesNotContain("v1.4");
    assertThat(delete("/notes/" + id).statusCode()).isEqualTo(200);
    assertThat(delete("/notes/" + id).statusCode()).isEqualTo(404);
  }

  @Test
  void invalid_or_cross_site_note_is_rejected() throws Exception {
    for (String time : List.of("noon", "9".repeat(20), "3000-01-01T00:00:00Z", "-1")) {
      assertThat(form("POST", "/notes", "text=x&start=" + time).body()).contains("start: ");
    }
    assertThat(form("POST", "/notes", "text=x&servce=a").body()).contains("unknown parameter");
    assertThat(form("POST", "/notes", "{\"text\": \"x\"}").body()).contains("NoteService");
    assertThat(form("POST", "/notes", "text=x", "Origin", "https://other.example").statusCode())
        .isEqualTo(400);
  }

  @Test
  void secret_is_listed_by_name_alone() throws Exception {
    assertThat(put("/secrets/token", "T0KEN").statusCode()).isEqualTo(200);
    assertThat(server.get("/secrets").body()).contains("\"name\":\"token\"");
    assertThat(server.get("/documents").body()).doesNotContain("token");
    assertThat(server.get("/documents/secret/token").body()).contains("key.kind");
    assertThat(server.get("/secrets/token").statusCode()).isEqualTo(405);
    assertThat(delete("/secrets/token").statusCode()).isEqualTo(200);
    assertThat(delete("/secrets/token").statusCode()).isEqualTo(404);
  }
}
