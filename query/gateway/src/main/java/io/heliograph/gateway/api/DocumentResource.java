package io.heliograph.gateway.api;

import static io.heliograph.gateway.bridge.GrpcErrors.checked;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.MessageJson;

/**
 * {@code /api/heliograph/v1/documents/{kind}/{name}}: a document's JSON as an HTTP resource, with
 * its version as the ETag. Thread-safe.
 */
final class DocumentResource implements HttpService {

  /** The API's limit on a document's size. */
  private static final long BODY_BYTES_MAX = 1 << 20;

  private final CallBridge bridge;

  DocumentResource(CallBridge bridge) {
    this.bridge = bridge;
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    RestRequest restRequest = RestRequest.of(context);
    return switch (request.method()) {
      case GET, HEAD -> checked(() -> get(restRequest));
      case PUT -> {
        context.setMaxRequestLength(BODY_BYTES_MAX);
        yield HttpResponse.of(
            request
                .aggregate()
                .thenApply(
                    body -> checked(() -> put(restRequest, Utf8Text.of(body.content(), "json")))));
      }
      case DELETE -> checked(() -> delete(restRequest));
      default -> GrpcErrors.methodNotAllowed("GET, PUT, DELETE");
    };
  }

  private HttpResponse get(RestRequest restRequest) {
    GetDocumentRequest request =
        GetDocumentRequest.newBuilder()
            .setKey(DocumentPaths.key(restRequest))
            .setVersion(restRequest.query().number("version"))
            .build();
    restRequest.query().rejectOthers();
    EntityTags cachedTags = EntityTags.of(restRequest.context(), HttpHeaderNames.IF_NONE_MATCH);
    return bridge.unary(
        restRequest.context(),
        DocumentServiceGrpc.getGetDocumentMethod(),
        request,
        found -> document(found, cachedTags.has(found.getInfo().getVersion())));
  }

  private static HttpResponse document(GetDocumentResponse found, boolean isCached) {
    DocumentInfo info = found.getInfo();
    if (info.getDeleted()) {
      return GrpcErrors.toResponse(
          Status.NOT_FOUND.withDescription(
              "the document was deleted in version " + info.getVersion()));
    }
    return isCached
        ? HttpResponse.of(
            ResponseHeaders.of(
                HttpStatus.NOT_MODIFIED, HttpHeaderNames.ETAG, EntityTags.tag(info.getVersion())))
        : toResponse(HttpStatus.OK, info, HttpData.ofUtf8(found.getJson()));
  }

  private HttpResponse put(RestRequest restRequest, String json) {
    PutDocumentRequest request =
        PutDocumentRequest.newBuilder()
            .setKey(DocumentPaths.key(restRequest))
            .setBaseVersion(EntityTags.baseVersion(restRequest.context(), true))
            .setRequestId(restRequest.query().text("request_id"))
            .setJson(json)
            .build();
    restRequest.query().rejectOthers();
    return bridge.unary(
        restRequest.context(),
        DocumentServiceGrpc.getPutDocumentMethod(),
        request,
        (PutDocumentResponse response) ->
            changed(
                request.getBaseVersion() == 0 ? HttpStatus.CREATED : HttpStatus.OK,
                response.getInfo()));
  }

  private HttpResponse delete(RestRequest restRequest) {
    DeleteDocumentRequest request =
        DeleteDocumentRequest.newBuilder()
            .setKey(DocumentPaths.key(restRequest))
            .setBaseVersion(EntityTags.baseVersion(restRequest.context(), false))
            .setRequestId(restRequest.query().text("request_id"))
            .build();
    restRequest.query().rejectOthers();
    return bridge.unary(
        restRequest.context(),
        DocumentServiceGrpc.getDeleteDocumentMethod(),
        request,
        (DeleteDocumentResponse response) -> changed(HttpStatus.OK, response.getInfo()));
  }

  private static HttpResponse changed(HttpStatus status, DocumentInfo info) {
    return toResponse(status, info, HttpData.wrap(MessageJson.write(info)));
  }

  private static HttpResponse toResponse(HttpStatus status, DocumentInfo info, HttpData body) {
    return HttpResponse.of(
        ResponseHeaders.of(
            status,
            HttpHeaderNames.CONTENT_TYPE,
            MediaType.JSON_UTF_8,
            HttpHeaderNames.ETAG,
            EntityTags.tag(info.getVersion())),
        body);
  }
}
