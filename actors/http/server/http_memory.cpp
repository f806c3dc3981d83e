// How an `http_connection` rejects requests while the node is low on memory.

#include "actors/http/server/http_connection.hpp"
#include "messages/metrics/counter.hpp"

namespace jindou::actors::http {

/// Also frees the part of the body that was read.
http_answer http_connection::reject_for_memory(error_outcome outcome) {
  std::string{}.swap(parser_->get().body());
  shared_.options.counters->add(counter::memory_rejections);
  std::string res = port_ == http_port::client
                      ? R"({"status":503,"code":"unavailable","msg":"busy")"
                      : R"({"msg":"the node is low on memory","status":503)";
  res.append(R"(,"outcome":")").append(to_string(outcome)).append(R"("})");
  return {503, std::move(res)};
}

} // namespace jindou::actors::http
