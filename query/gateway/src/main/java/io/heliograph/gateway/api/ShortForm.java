package io.heliograph.gateway.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.linecorp.armeria.common.HttpMethod;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.RequestField;
import io.heliograph.api.v1.HttpParameter;
import io.heliograph.api.v1.HttpRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The REST route of an RPC, as its option {@code http} declares it. {@code HttpRoute} in
 * common.proto has the rules. Immutable.
 */
public record ShortForm(ApiMethod method, HttpRoute route, List<Parameter> parameters) {

  /** The location of a parameter in the HTTP request. */
  public enum Place {
    PATH,
    QUERY,
    FORM
  }

  /**
   * A parameter of the route.
   *
   * @param field the request field that it sets; empty if {@link ShortFormCalls} reads it
   */
  public record Parameter(String name, Place place, Optional<RequestField> field) {}

  /**
   * Empty if the RPC has no short form.
   *
   * @throws IllegalArgumentException if the declaration does not match the request's fields
   */
  public static Optional<ShortForm> of(ApiMethod method) {
    return method
        .http()
        .map(route ->
            new ShortForm(method, route, parameters(route, method.definition().getInputType())));
  }

  public HttpMethod verb() {
    return HttpMethod.valueOf(route.getPatternCase().name());
  }

  /** The path, with variables such as {@code {trace_id}}. */
  public String path() {
    return path(route);
  }

  /** Whether the request body is a form with the parameters. */
  public boolean hasForm() {
    return hasForm(route);
  }

  private static String path(HttpRoute route) {
    return (String)
        route.getField(
            HttpRoute.getDescriptor().findFieldByNumber(route.getPatternCase().getNumber()));
  }

  private static boolean hasForm(HttpRoute route) {
    return route.hasPost() || route.hasPatch();
  }

  static List<Parameter> parameters(HttpRoute route, Descriptor request) {
    Set<FieldDescriptor> omitted = new HashSet<>();
    route.getOmittedList().forEach(name -> omitted.add(RequestField.of(request, name).field()));
    if (!route.getBody().isEmpty()) {
      omitted.add(RequestField.of(request, route.getBody()).field());
    }
    List<Parameter> parameters = new ArrayList<>();
    Map<FieldDescriptor, String> declared = new HashMap<>();
    for (HttpParameter parameter : route.getParametersList()) {
      if (parameter.getField().isEmpty()) {
        parameters.add(parameter(route, parameter.getName(), Optional.empty()));
      } else {
        declared.put(RequestField.of(request, parameter.getField()).field(), parameter.getName());
      }
    }
    for (FieldDescriptor field : request.getFields()) {
      if (!omitted.contains(field)) {
        addField(new RequestField(List.of(field)), declared, route, parameters);
      }
    }
    checkNames(path(route), parameters);
    return List.copyOf(parameters);
  }

  private static void addField(
      RequestField field,
      Map<FieldDescriptor, String> declared,
      HttpRoute route,
      List<Parameter> to) {
    if (field.isParsable()) {
      String name = declared.getOrDefault(field.field(), field.shortName());
      to.add(parameter(route, name, Optional.of(field)));
    } else if (declared.containsKey(field.field()) || field.shortName().equals("range")) {
      field.children().forEach(child -> addField(child, declared, route, to));
    }
  }

  private static Parameter parameter(HttpRoute route, String name, Optional<RequestField> field) {
    Place otherwise = hasForm(route) ? Place.FORM : Place.QUERY;
    return new Parameter(
        name, path(route).contains("{" + name + "}") ? Place.PATH : otherwise, field);
  }

  private static void checkNames(String path, List<Parameter> parameters) {
    Set<String> names = new HashSet<>();
    String unbound = path;
    for (Parameter parameter : parameters) {
      if (!names.add(parameter.name())) {
        throw new IllegalArgumentException(
            path + " has two parameters named " + parameter.name() + "; rename or omit one");
      }
      unbound = unbound.replace("{" + parameter.name() + "}", "");
    }
    if (unbound.contains("{")) {
      throw new IllegalArgumentException(path + " has a variable that is not a field's parameter");
    }
  }
}
