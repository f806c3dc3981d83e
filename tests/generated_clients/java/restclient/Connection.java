import org.openapitools.client.ApiClient;
import org.springframework.web.client.RestClientResponseException;

/** The parts of the test that depend on Spring's library `restclient`. */
final class Connection {
  static ApiClient open(String managerUrl, String managerToken) {
    var client = new ApiClient().setBasePath(managerUrl);
    client.setApiKey(managerToken);
    return client;
  }

  /** Returns the body of the response that has caused an error. */
  static String bodyOf(Exception error) {
    return ((RestClientResponseException) error).getResponseBodyAsString();
  }
}
