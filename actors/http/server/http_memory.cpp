// How an `http_connection` rejects requests while the node is low on memory.

#include "actors/http/server/http_connection.hpp"
#include "messages/metrics/counter.hpp"

namespace jindou::actors::http {

namespace {

/// The largest response that is sent while memory is critically low. The
/// responses to writes are smaller, so a caller still gets their outcome.
constexpr std::size_t low_memory_answer_bytes = 64 << 10;

} // namespace

/// Counts the input that was just read.
bool http_connection::lacks_memory() const {
  return shared_.options.memory->note(buffer_.size())
         != memory_gate::level::normal;
}

/// A large response stays in memory until the caller has read it.
bool http_connection::can_keep(const http_answer& answer) const {
  return answer.body.size() <= low_memory_answer_bytes
         || shared_.options.memory->note(answer.body.size())
              != memory_gate::level::critical;
}

/// Also frees the part of the body that was read.
http_answer http_connection::reject_for_memory() {
  std::string{}.swap(parser_->get().body());
  shared_.options.counters->add(counter::memory_rejections);
  if (port_ == http_port::client)
    return {503, R"({"status":503,"code":"unavailable","msg":"busy"})"};
  return {503, R"({"msg":"the node is low on memory","status":503})"};
}

} // namespace jindou::actors::http
