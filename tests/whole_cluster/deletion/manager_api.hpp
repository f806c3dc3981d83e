#pragma once

#include "actors/http/api/http_options.hpp"
#include "actors/http/server/http_answer.hpp"
#include "actors/services/supervision/service_handle.hpp"
#include "messages/actors.hpp"

#include <caf/fwd.hpp>

#include <functional>
#include <string>

namespace jindou::whole {

/// A request to the manager API. Without a body, its method is GET.
struct api_request {
  std::string path;
  std::string body;
  write_deadline writes_until = no_write_deadline;
  std::function<void(const actors::http::http_answer&)> done;
};

/// The real handlers of the manager API, in a mailbox instead of behind a
/// socket.
class manager_api {
public:
  manager_api(caf::actor_system& system,
              const actors::http::http_options& options);

  void call(api_request x) const;

private:
  class handlers;

  service_actor actor_;
  actors::service_handle<handlers> handle_;
};

} // namespace jindou::whole
