#include "tests/whole_cluster/deletion/manager_api.hpp"

#include "actors/http/api/manager_service.hpp"
#include "actors/http/server/browser_request.hpp"
#include "actors/services/supervision/service_actor.hpp"
#include "actors/services/supervision/supervisor.hpp"

#include <caf/send.hpp>

#include <memory>
#include <utility>

namespace jindou::whole {

class manager_api::handlers final : public actors::service {
public:
  handlers(actors::service_context& context,
           const actors::http::http_options& options)
      : context_(context), api_(actors::http::make_manager_service(options)) {
    // nop
  }

  void start(api_request x) {
    context_.start(serve(std::move(x)));
  }

private:
  actors::waiting<void> serve(api_request x) {
    actors::http::http_request request;
    request.method = x.body.empty() ? "GET" : "POST";
    request.path = x.path;
    request.body = x.body;
    request.gate = context_.gate();
    request.browser = std::make_shared<actors::http::browser_request>(
      actors::http::browser_request{.client = "127.0.0.1"});
    request.writes_until = x.writes_until;
    auto admitted = api_->admit(request);
    if (admitted.handler)
      admitted.answer = co_await admitted.handler(request);
    x.done(admitted.answer);
  }

  actors::service_context& context_;
  std::unique_ptr<actors::http::http_service> api_;
};

manager_api::manager_api(caf::actor_system& system,
                         const actors::http::http_options& options) {
  using namespace actors;
  static constexpr service_row row{
    .id = {}, .name = "manager-api", .purpose = {}};
  const auto status = std::make_shared<service_status>(row, options.counters);
  auto make = [options](service_context& context) {
    return std::make_unique<handlers>(context, options);
  };
  actor_ = spawn_service_actor(
    system, {status, options.port, std::move(make), spawn_supervisor(system)});
  status->actor = actor_.address();
  status->state = service_state::starting;
  handle_ = service_handle<handlers>{status};
  caf::anon_send(actor_, std::make_shared<service_order>(
                           service_order{service_order::kind::start}));
}

void manager_api::call(api_request x) const {
  handle_.tell([what = std::move(x)](handlers& to) { to.start(what); });
}

} // namespace jindou::whole
