package io.heliograph.tracestore.dependency;

import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageStrings;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.statement.StatementText;
import io.heliograph.wire.trace.PeerKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The normalized statement of each span of a page: its database query, else its HTTP request, else
 * its name. Each distinct text is normalized once. Confined to the thread of the page reader.
 */
final class PageStatements {

  private record Query(String system, String text, String collection) {}

  private record Request(String method, String url) {}

  private final SpanPage page;
  private final PageStrings systems;
  private final PageStrings queries;
  private final PageStrings collections;
  private final PageStrings methods;
  private final PageStrings urls;
  private final Map<Query, String> statementsByQuery = new HashMap<>();
  private final Map<Request, String> statementsByRequest = new HashMap<>();
  private final Map<Integer, String> names = new HashMap<>();

  PageStatements(SpanPage page) {
    this.page = page;
    systems = new PageStrings(page, PeerKeys.Part.DATABASE_SYSTEM.keys());
    queries = new PageStrings(page, List.of("db.query.text", "db.statement"));
    collections = new PageStrings(page, List.of("db.collection.name", "db.mongodb.collection"));
    methods = new PageStrings(page, List.of("http.request.method", "http.method"));
    urls =
        new PageStrings(
            page, List.of("url.template", "url.full", "http.url", "url.path", "http.target"));
  }

  /** Groups calls by their statement, keeping their order. */
  Map<String, List<PageCall>> group(List<PageCall> calls) {
    return calls.stream().collect(Collectors.groupingBy(call -> of(call.row())));
  }

  private String of(int row) {
    String query = query(row);
    if (!query.isEmpty()) {
      return query;
    }
    String method = methods.at(row);
    return method.isEmpty() || urls.at(row).isEmpty()
        ? name(row)
        : statementsByRequest.computeIfAbsent(
            new Request(method, urls.at(row)),
            request -> StatementText.ofRequest(request.method(), request.url()));
  }

  private String query(int row) {
    String text = queries.at(row);
    return text.isEmpty()
        ? ""
        : statementsByQuery.computeIfAbsent(
            new Query(systems.at(row), text, collections.at(row)),
            query -> StatementText.ofQuery(query.system(), query.text(), query.collection()));
  }

  /** The span's name. */
  String name(int row) {
    return names.computeIfAbsent(
        page.names().entryOf(row),
        entry -> StatementText.truncated(page.names().entry(entry).utf8()));
  }
}
