package io.heliograph.gateway.reference;

import com.google.common.base.Splitter;
import com.google.common.html.HtmlEscapers;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ProtoComments;
import io.heliograph.gateway.api.ShortForm;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates the API reference as one HTML page without scripts, which a browser can search, save
 * and print. Confined to one thread.
 */
final class ReferencePage {

  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>Heliograph API reference</title>
      <style>
        :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif; }
        body { max-width: 64rem; margin: 2rem auto; padding: 0 1rem; }
        h2 { margin-top: 3rem; border-bottom: 1px solid #8888; }
        h3 { margin: 2rem 0 .5rem; }
        h2 a, h3 a { color: inherit; text-decoration: none; }
        p { margin: .5rem 0; white-space: pre-line; }
        code { font: .9em ui-monospace, monospace; }
        table { width: 100%; border-collapse: collapse; }
        th, td { padding: .3rem 1rem .3rem 0; text-align: left; vertical-align: baseline; }
        td { border-top: 1px solid #8884; }
        td:not(:last-child) { width: 24%; }
        td p:first-child { margin-top: 0; }
        td p:last-child { margin-bottom: 0; }
      </style>
      <h1>Heliograph API reference</h1>
      <p>Also available as an <a href="openapi.json">OpenAPI document</a>.</p>
      """;

  private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");

  private final StringBuilder html = new StringBuilder(HEAD);
  private final ProtoComments comments;
  private final String basePath;

  private ReferencePage(ProtoComments comments, String basePath) {
    this.comments = comments;
    this.basePath = basePath;
  }

  /**
   * @param basePath the path of external-url, without a trailing slash; empty for none
   */
  static String write(ApiDefinition api, String basePath) {
    ReferencePage page = new ReferencePage(api.comments(), basePath);
    page.html.append(page.paragraphs(api.comments().conventions()));
    page.addContents(api);
    api.services().forEach(service -> page.addService(service, api));
    page.html.append("<h2>Messages and enums</h2>\n");
    api.types().forEach(page::addType);
    return page.html.toString();
  }

  private void addContents(ApiDefinition api) {
    html.append("<table><tr><th>Service<th>RPCs\n");
    for (ServiceDescriptor service : api.services()) {
      addRow(
          link(service, service.getName()),
          String.join(
              ", ", service.getMethods().stream().map(rpc -> link(rpc, rpc.getName())).toList()));
    }
    html.append("</table>\n");
  }

  private void addService(ServiceDescriptor service, ApiDefinition api) {
    addHeading("h2", service);
    html.append(paragraphs(comments.of(service)));
    for (ApiMethod rpc : ApiDefinition.methodsOf(service)) {
      MethodDescriptor method = rpc.definition();
      addHeading("h3", method);
      html.append("<p><code>POST ")
          .append(escape(basePath + ApiDefinition.jsonPath(method)))
          .append("</code>\nRequest: ")
          .append(link(method.getInputType()))
          .append(method.isServerStreaming() ? ". Response: stream of " : ". Response: ")
          .append(link(method.getOutputType()))
          .append(".</p>\n")
          .append(paragraphs(api.description(rpc)));
      ShortForm.of(rpc).ifPresent(form -> html.append(paragraphs(summary(form, api))));
    }
  }

  private static String summary(ShortForm form, ApiDefinition api) {
    String parameters =
        form.parameters().stream()
            .filter(parameter -> parameter.place() != ShortForm.Place.PATH)
            .map(parameter ->
                parameter.name() + parameter.field().map(ApiDefinition::note).orElse(""))
            .collect(Collectors.joining(", "));
    StringBuilder text = new StringBuilder("HTTP: " + form.verb() + " " + form.path() + "\n");
    if (!parameters.isEmpty()) {
      text.append(form.hasForm() ? "Form fields: " : "Parameters: ")
          .append(parameters)
          .append(". ");
    }
    if (!form.route().getBody().isEmpty()) {
      text.append("The request body is the field ").append(form.route().getBody()).append(". ");
    }
    if (form.route().getServerSentEvents()) {
      text.append("Returns server-sent events. ");
    }
    return text.append(api.remarks(form)).toString().strip();
  }

  private void addType(GenericDescriptor type) {
    addHeading("h3", type);
    html.append(paragraphs(comments.of(type)));
    if (type instanceof EnumDescriptor values) {
      html.append("<table><tr><th>Value<th>Number<th>Description\n");
      for (EnumValueDescriptor value : values.getValues()) {
        addRow(code(value.getName()), "" + value.getNumber(), paragraphs(comments.of(value)));
      }
      html.append("</table>\n");
    } else if (type instanceof Descriptor message && !message.getFields().isEmpty()) {
      html.append("<table><tr><th>Field (proto, JSON)<th>Type<th>Description\n");
      for (FieldDescriptor field : message.getFields()) {
        addRow(names(field), typeOf(field), paragraphs(comments.ofField(field)));
      }
      html.append("</table>\n");
    } else {
      html.append("<p>No fields.</p>\n");
    }
  }

  private static String names(FieldDescriptor field) {
    return field.getName().equals(field.getJsonName())
        ? code(field.getName())
        : code(field.getName()) + "<br>" + code(field.getJsonName());
  }

  private static String typeOf(FieldDescriptor field) {
    FieldDescriptor value = ApiDefinition.valueOf(field);
    String type =
        switch (value.getJavaType()) {
          case MESSAGE -> link(value.getMessageType());
          case ENUM -> link(value.getEnumType());
          default -> value.getType().name().toLowerCase(Locale.ROOT);
        };
    if (field.isMapField()) {
      return "map from " + typeOf(field.getMessageType().findFieldByName("key")) + " to " + type;
    }
    if (field.isRepeated()) {
      return "repeated " + type;
    }
    return field.toProto().getProto3Optional() ? "optional " + type : type;
  }

  private void addHeading(String tag, GenericDescriptor element) {
    html.append(
        "<%s id=\"%s\">%s</%s>\n".formatted(tag, ApiDefinition.name(element), link(element), tag));
  }

  private void addRow(String... cells) {
    html.append("<tr><td>").append(String.join("<td>", cells)).append('\n');
  }

  private String paragraphs(String comment) {
    StringBuilder paragraphs = new StringBuilder();
    String text = escape(comment.replace(ApiDefinition.ROOT, basePath + ApiDefinition.ROOT));
    for (String paragraph : Splitter.on("\n\n").omitEmptyStrings().split(text)) {
      paragraphs
          .append("<p>")
          .append(CODE_SPAN.matcher(paragraph).replaceAll(code("$1")))
          .append("</p>");
    }
    return paragraphs.toString();
  }

  private static String link(GenericDescriptor element) {
    return link(element, ApiDefinition.name(element));
  }

  private static String link(GenericDescriptor element, String text) {
    return "<a href=\"#" + ApiDefinition.name(element) + "\">" + text + "</a>";
  }

  private static String code(String html) {
    return "<code>" + html + "</code>";
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
