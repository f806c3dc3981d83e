// The service of `console.moderator-addr`, which a proxy may publish. It has no
// other routes and knows no other secret, so a wrong rule in that proxy cannot
// give anybody more than the moderator's role.

#include "actors/http/api/console/console_service.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// Other secrets count as wrong, so that nobody can test them on this port.
http_options with_only_moderators(http_options x) {
  x.console.why_off.clear();
  x.console.role_of = [all = x.console.role_of](const std::string& secret) {
    const auto role = all(secret);
    return role == console_role::moderate ? role : console_role::none;
  };
  return x;
}

class moderator_service final : public http_service {
public:
  explicit moderator_service(http_options options)
      : options_(with_only_moderators(std::move(options))),
        console_(make_console(options_)) {
    // nop
  }

  admission admit(const http_request& head) override {
    if (is_console_request(head))
      return console_->admit(head);
    return {.answer = {404, R"({"error":"not_found"})"}};
  }

private:
  http_options options_;
  std::unique_ptr<http_service> console_;
};

} // namespace

result<std::unique_ptr<http_listener>, std::string>
serve_moderators(const http_options& options) {
  return http_listener::start(
    options, [&] { return std::make_unique<moderator_service>(options); });
}

} // namespace jindou::actors::http
