package io.heliograph.gateway.api;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.api.definition.RequestField;
import io.heliograph.gateway.api.ShortForm.Parameter;
import io.heliograph.gateway.api.ShortForm.Place;
import io.heliograph.gateway.bridge.Parameters;
import io.heliograph.query.call.ApiErrors;
import java.util.List;

/** Converts the HTTP request of a short form to the request of its RPC. */
final class ShortFormRequests {

  private ShortFormRequests() {}

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT for an unknown or invalid parameter
   */
  static Message read(ShortForm form, ServiceRequestContext context, HttpData body) {
    QueryParams given = form.hasForm() ? formFields(form, context, body) : context.queryParams();
    Parameters.rejectUnknown(
        given,
        form.parameters().stream()
            .filter(parameter -> parameter.place() != Place.PATH)
            .map(Parameter::name)
            .toList());
    Message.Builder request = form.method().newRequest();
    for (Parameter parameter : form.parameters()) {
      String name = parameter.name();
      List<String> texts =
          parameter.place() == Place.PATH
              ? List.of(requireNonNull(context.pathParam(name)))
              : given.getAll(name);
      parameter.field().ifPresent(field -> set(request, name, field, texts));
    }
    String bodyField = form.route().getBody();
    if (!bodyField.isEmpty()) {
      RequestField.of(request.getDescriptorForType(), bodyField)
          .set(request, Utf8Text.of(body, bodyField));
    }
    return request.build();
  }

  private static void set(
      Message.Builder request, String name, RequestField field, List<String> texts) {
    // An empty or zero parameter is absent, unless the field is optional: there it clears a value.
    boolean setsEveryValue =
        field.field().isRepeated() || field.field().toProto().getProto3Optional();
    for (String text : setsEveryValue || texts.isEmpty() ? texts : texts.subList(0, 1)) {
      Object value = parse(name, field, text);
      if (setsEveryValue || !value.equals(field.field().getDefaultValue())) {
        checkOneof(request, name, field);
        field.set(request, value);
      }
    }
  }

  private static Object parse(String name, RequestField field, String text) {
    try {
      return field.parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid(name, String.valueOf(e.getMessage()));
    }
  }

  /** Setting a second field of a oneof would silently clear the first. */
  private static void checkOneof(Message.Builder request, String name, RequestField field) {
    OneofDescriptor oneof = field.path().getFirst().getRealContainingOneof();
    if (oneof != null && request.hasOneof(oneof) && !request.hasField(field.path().getFirst())) {
      throw ApiErrors.invalid(
          name,
          "cannot be combined with the parameter for "
              + request.getOneofFieldDescriptor(oneof).getName());
    }
  }

  /** The fields of a form in the body, followed by the parameters of the URL. */
  private static QueryParams formFields(
      ShortForm form, ServiceRequestContext context, HttpData body) {
    String service = form.method().definition().getService().getName();
    // CSRF protection: any site can make a browser post a form, but the browser sends Origin.
    if (context.request().headers().contains(HttpHeaderNames.ORIGIN)) {
      throw ApiErrors.invalid("origin", "browser form posts are not allowed; use " + service);
    }
    String text = body.toStringUtf8();
    if (text.stripLeading().startsWith("{")) {
      throw ApiErrors.invalid(
          "request", "JSON is not accepted here; send a form of NAME=VALUE, or use " + service);
    }
    // Keep semicolons in values; Armeria would treat them as field separators.
    QueryParams fields = QueryParams.fromQueryString(text.replace(";", "%3B"));
    return fields.toBuilder().add(context.queryParams()).build();
  }
}
