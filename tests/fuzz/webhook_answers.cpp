#include "actors/basics/http_client/http_request.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes what the node itself parses of a webhook response, which is its body
// and the location of a redirect, and the parser of webhook URLs.

namespace jindou::fuzz {

namespace webhook_answers_target {
namespace {

namespace outbound = actors::outbound;
namespace webhooks = actors::webhooks;

void redirect_to(std::string_view location) {
  constexpr std::size_t failure_bytes_max = 400;
  outbound::http_request request{*outbound::parse_url("https://[::1]:8443/")};
  outbound::response x{.status = 307, .location = std::string{location}};
  auto followed = outbound::follow_redirect(request, x);
  require(followed || (request.to.target == "/" && !x.failure.empty()));
  require(request.to.origin() == "https://[::1]:8443");
  require(x.failure.size() <= failure_bytes_max);
  require(x.failure.find_first_of("\r\n?@") == std::string::npos);
}

void run(byte_span input) {
  auto text = as_text(input);
  require(webhooks::json_of_body(text).size() <= 3 * text.size());
  if (auto verdicts = webhooks::read_verdicts(text, 2))
    require(verdicts->size() == 2);
  if (auto one = webhooks::read_decision(text); one && one->payload)
    require(one->error == errc::none && !one->payload->empty());
  redirect_to(text);
  auto to = outbound::parse_url(text);
  if (!to)
    return;
  auto again = outbound::parse_url(to->origin() + to->target);
  require(again && again->host == to->host && again->target == to->target);
  require(to->target.find_first_of(" \r\n") == std::string::npos);
}

inputs seeds() {
  using namespace std::string_view_literals;
  return {
    bytes_of("[true,false]"),
    bytes_of("\xef\xbb\xbf [true, true]\n"),
    bytes_of("\xff\xfe[\0\"\0\xe9\0\"\0]\0"sv),
    bytes_of(
      R"([{"allow":false,"reason":9,"x":[{}]},{"allow":true,"payload":"aGk="}])"),
    bytes_of(R"({"allow":true,"payload":"aGk=","reason_code":0})"),
    bytes_of("http://elsewhere/hook"),
    bytes_of("https://me:p%40ss@[::1]:8443/hook?a=b#c")};
}

} // namespace
} // namespace webhook_answers_target

const target webhook_answers{"webhook_answers", webhook_answers_target::run,
                             webhook_answers_target::seeds};

} // namespace jindou::fuzz
