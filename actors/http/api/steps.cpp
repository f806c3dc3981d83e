#include "actors/http/api/steps.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/catalog/command_traits.hpp"

#include <memory>

namespace jindou::actors::http {

api_error error_of(errc e, const node_functions& node) {
  auto res = error_of(e);
  if (has_node_detail(e))
    res.detail = node.lacks();
  return res;
}

api_error node_failure(const http_call& call, errc e) {
  return error_of(e, call.options.node);
}

api_error message_failure(const http_call&, errc e) {
  return message_error_of(e);
}

waiting<api_result> run_with_table(http_call& call, http_handler handler,
                                   failure_table table) {
  auto res = co_await handler(call);
  if (const auto e = res ? std::nullopt : res.error().unworded)
    co_return table(call, *e);
  co_return res;
}

result<std::monostate, api_error> parse_nothing(std::string_view) {
  return std::monostate{};
}

waiting<api_result> parse_aside(http_call& call,
                                parsed_call (*parse)(std::string_view)) {
  // The parser can outlast the request.
  const auto body = std::make_shared<const std::string>(call.request.body);
  std::function<parsed_call()> work = [parse, body] { return parse(*body); };
  const auto rest = co_await compute_aside(call, std::move(work));
  if (!rest)
    co_return error_of(errc::busy);
  call.renew_deadline();
  co_return co_await (*rest)(call);
}

std::string ok_json() {
  return R"({"status":200})";
}

std::string ok_with(const std::string& json) {
  return json_object{}.number("status", 200).json("data", json).end();
}

std::string uids_json(const std::vector<list_member>& members) {
  return json_array(members, [](auto& x) { return json_text(x.uid); });
}

} // namespace jindou::actors::http
