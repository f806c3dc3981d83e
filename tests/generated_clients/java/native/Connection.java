import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;

/** The parts of the test that depend on the library `native`. */
final class Connection {
  static ApiClient open(String managerUrl, String managerToken) {
    var client = new ApiClient();
    client.updateBaseUri(managerUrl);
    client.setRequestInterceptor(request -> request.header("token", managerToken));
    return client;
  }

  /** Returns the body of the response that has caused an error. */
  static String bodyOf(Exception error) {
    return ((ApiException) error).getResponseBody();
  }
}
